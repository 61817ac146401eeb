import type { IoError, ProducerId } from '@moldau/core';
import type { ProducerStateEntry } from '../producers/producer-state-entry.ts';

/** The component that a log reports to: the replica manager, or the metadata quorum. */
export interface LogOwner<OwnedLog> {
  /** Called when the log's `writtenOffset`, `flushedOffset` or `startOffset` has increased. */
  onAdvanced?(log: OwnedLog): void;
  /** Called when the log has restarted at an offset above 0. It knows nothing of the batches below that offset. */
  onSkipped?(log: OwnedLog): void;
  /** Called when the log has forgotten an idle producer, whose state was `last`. */
  onProducerExpired?(log: OwnedLog, id: ProducerId, last: ProducerStateEntry): void;
  /** Called when the disk is full. Queued batches are written once there is space; until then client appends fail. */
  onDiskFull?(log: OwnedLog): void;
  /** Called when the disk has failed or the log is corrupt (`EBADMSG`). The log then rejects appends and reads. */
  onFailed?(log: OwnedLog, error: IoError): void;
  /**
   * Whether another replica has all committed records of the log, so that the log can be re-replicated if it is
   * corrupt. The metadata quorum omits it, because Raft votes depend on its log.
   */
  hasOtherCopy?(log: OwnedLog): boolean;
  /** Lets the owner decide when a corrupt log with another copy is quarantined. If omitted, that happens at once. */
  requestQuarantine?(log: OwnedLog, quarantine: () => void): void;
}
