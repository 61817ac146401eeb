import type { LeaderEpoch, Offset } from '@moldau/core';
import { hasRemoteRecords, type RemotePointer, type RemoteTopic } from '@moldau/metadata';
import type { Partition, ReplicaLog } from '@moldau/replication';
import type { LogTiering } from '@moldau/storage';
import type { RemoteReader } from '../read/remote-reader.ts';

/** A replica of a tiered partition, as its leader's tasks and its local retention see it. */
export interface TieredPartition {
  readonly partition: Partition;
  readonly log: ReplicaLog;
  readonly tiering: LogTiering;
  readonly topic: RemoteTopic;
  readonly reader: RemoteReader;
  /** Undefined before the first commit, and when this replica's tiered storage has ended. */
  readonly pointer: RemotePointer | undefined;
}

type EpochLog = Pick<ReplicaLog, 'startOffset' | 'endOffset'> & { epochAt(offset: Offset): LeaderEpoch };

/** Whether the log goes on from the records in the store. The same epoch at one offset means the same prefix (P3). */
export function continuesRemote(log: EpochLog, pointer: RemotePointer | undefined): boolean {
  if (pointer === undefined || log.startOffset >= pointer.endOffset) return true;
  if (log.endOffset < pointer.endOffset) return false;
  return !hasRemoteRecords(pointer) || log.epochAt((pointer.endOffset - 1) as Offset) === pointer.lastEpoch;
}
