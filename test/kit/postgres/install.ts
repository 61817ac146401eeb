// Installs PostgreSQL, so that CI can do it before any other stage uses apt.
import { installPostgres } from './postgres.ts';

process.stdout.write(`PostgreSQL ${await installPostgres()}\n`);
