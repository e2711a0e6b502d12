-- The entry point of the PostgreSQL image applies this once. The table of orders comes from the migration job.
CREATE TABLE requests (id text PRIMARY KEY);
