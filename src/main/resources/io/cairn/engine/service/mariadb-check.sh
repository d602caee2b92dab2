## The built-in data check of MariaDB, run in a copy of the node. It opens every table: one that cannot be opened is listed
## without an engine, and with the error as its comment (sql/sql_show.cc, get_schema_tables_record).
place=@place@
sql() { mariadb --batch --skip-column-names --execute "$1"; }
directory=$(sql 'select @@datadir') || { echo 'root cannot log in to MariaDB: put its password into /root/.my.cnf'; exit 75; }
case $(readlink -f -- "$directory")/ in "$place"/*) ;; *) echo "MariaDB runs with its data in $directory, outside $place"; exit 1 ;; esac
broken=$(sql "select concat(table_schema, '.', table_name, ': ', table_comment) from information_schema.tables
  where table_type = 'BASE TABLE' and engine is null limit 10") || exit 1
[ -z "$broken" ] || { printf '%s\n' "$broken"; exit 1; }
