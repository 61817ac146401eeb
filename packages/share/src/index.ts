export { SharePartition, type SharePartitionOwner } from './partition/share-partition.ts';
export { shareError } from './share-error.ts';
export type { ShareHost } from './share-host.ts';
export type * from './share-interface.ts';
export { ShareManager } from './share-manager.ts';
export { StateWriter } from './state/state-writer.ts';
