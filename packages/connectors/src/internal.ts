// The runners without PostgreSQL, which the simulator calls on its own ports. It is not a published entry point.
export type * from './contract.ts';
export { InvalidDataError, RetriableError } from './errors.ts';
export { runSink } from './sink/run-sink.ts';
export { resetSource, runSource } from './source/run-source.ts';
