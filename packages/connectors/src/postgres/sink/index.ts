export { type HandlerSinkOptions, type PostgresSinkOptions, postgresSink } from './io/postgres-sink.ts';
export { type ResetSinkOptions, resetSink } from './io/reset-sink.ts';
export type { PoolOptions, PostgresPool, PostgresPoolClient } from './io/transactions.ts';
export type { SinkRow, TableSinkOptions } from './rows.ts';
