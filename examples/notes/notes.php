<?php
// POST stores the request's body as a note. GET lists the notes, one on each line.
header('Content-Type: text/plain; charset=utf-8');
try {
    $db = new PDO('pgsql:host=db;dbname=postgres', 'postgres', getenv('PGPASSWORD'));
    $db->exec('CREATE TABLE IF NOT EXISTS notes (id serial PRIMARY KEY, note text NOT NULL)');
    if ($_SERVER['REQUEST_METHOD'] === 'POST') {
        $db->prepare('INSERT INTO notes (note) VALUES (?)')->execute([file_get_contents('php://input')]);
        echo "stored\n";
    } else {
        foreach ($db->query('SELECT note FROM notes ORDER BY id') as $row) {
            echo $row['note'], "\n";
        }
    }
} catch (PDOException $e) {
    error_log($e->getMessage());
    http_response_code(503);
    echo "database error\n";
}
