// What the simulator uses. Nothing here loads LMDB. It is not a published entry point.
export { MemoryStateDirectory } from './state/memory-state-directory.ts';
export type * from './state/state-file.ts';
export type { TaskRecords } from './task/task-records.ts';
export { Topology } from './topology.ts';
