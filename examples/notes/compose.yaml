services:
  web:
    image: adminer:5 # has PHP with the driver for PostgreSQL
    restart: always
    ports: ["80:8080"]
    environment:
      PGPASSWORD: ${DB_PASSWORD}
    volumes:
      - ./notes.php:/var/www/html/notes.php:ro
    depends_on:
      db: { condition: service_healthy }

  db:
    image: postgres:17
    restart: always
    environment:
      POSTGRES_PASSWORD: ${DB_PASSWORD}
    volumes:
      - db:/var/lib/postgresql/data
    healthcheck:
      test: [CMD, pg_isready, --host=127.0.0.1, --username=postgres, --timeout=50]
      interval: 20s
      timeout: 60s
      start_period: 5m

volumes:
  db:
