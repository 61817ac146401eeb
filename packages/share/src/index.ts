// Share groups (queues) on a partition's leader. Start with partition/record-states.ts, the state machine of the
// records. share-manager.ts keeps each group that uses this broker (led-group.ts). A fetch acquires and locks records,
// an acknowledgement changes their state, and the coordinator stores that state (coordinator/src/group/share/).
//
// partition/     Lock timeouts, retry delays and the delivery limit: record-states.ts. Acknowledgements, and the offset
//                at which a group starts: share-partition.ts. Choosing the records of a fetch: acquisition.ts. Reading
//                local and tiered records: shared-log.ts.
// session/       A member's partitions: member-session.ts. A fetch that waits for records: delayed-share-fetch.ts.
// state/         Opening and writing the stored state: state-lease.ts, state-writer.ts.
// dead-letters/  dead-letter-writer.ts builds them (dead-letter.ts), and dead-letter-topics.ts checks the topic and
//                appends.

export { SharePartition, type SharePartitionOwner } from './partition/share-partition.ts';
export { shareError } from './share-error.ts';
export type { ShareHost } from './share-host.ts';
export type * from './share-interface.ts';
export { ShareManager } from './share-manager.ts';
export { StateWriter } from './state/state-writer.ts';
