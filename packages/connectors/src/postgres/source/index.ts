export { type Change, type ChangeSource, change } from './change.ts';
export { dropSource } from './io/drop-source.ts';
export { postgresSource } from './io/postgres-source.ts';
export type { InvalidRow, PostgresSourceOptions, SlotOptions, SlotStatus, SnapshotProgress } from './options.ts';
export { type OutboxOptions, sendOutbox } from './outbox.ts';
