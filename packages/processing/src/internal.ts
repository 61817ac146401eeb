// What the simulator needs to run topologies on its own ports. It is not a published entry point.
export { Scheduler } from './jobs/scheduler.ts';
export { MemoryStateDirectory } from './state/memory-state-directory.ts';
export type * from './state/state-file.ts';
export type { TaskRecords } from './task/task-records.ts';
export { Topology } from './topology.ts';
