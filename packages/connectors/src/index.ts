export * from './internal.ts';
export * from './postgres/sink/index.ts';
export * from './postgres/source/index.ts';
export type { Queryable } from './postgres/sql.ts';
