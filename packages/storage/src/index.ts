// The logs of partitions on disk, in Kafka's layout. Start with log/log.ts, the log of one replica, and
// directory/log-manager.ts, which owns all logs of a node. An append changes the log in memory at once. It is then
// written to a segment, and made durable by the journal or by a flush. A read comes from the cache or from a segment.
//
// append/      Validation of size, timestamps and compression: prepare-append.ts. Writes: log-writer.ts. Flushes and
//              `log.durability`: log-durability.ts, flusher.ts. The limit on bytes that wait for the disk: backlog.ts.
// journal/     One flush for the small writes of many logs: journal.ts. After a crash: replay-journal.ts.
// read/        log-reader.ts serves reads from batch-cache.ts, which cold-read.ts fills. Regions for `sendfile`:
//              read-parts.ts. Offsets by timestamp: search-by-time.ts.
// log/         Retention by age and size: retention.ts decides, and log-cleanup.ts deletes. Jumps of the clock:
//              retention-clock.ts. Aborted transactions for `read_committed`: log-transactions.ts. Leader epochs:
//              leader-epoch-cache.ts.
// segment/     A segment and when it rolls: log-segment.ts. Its indexes: offset-index.ts, time-index.ts. The limit on
//              open files: open-files.ts. Removal of deleted files: delayed-removals.ts.
// producers/   Sequence numbers, duplicates and expiry: producer-state.ts. The last stable offset:
//              open-transactions.ts.
// compaction/  log-cleaner.ts picks a log, cleanable-range.ts its segments, and cleaning-pass.ts copies them. Which
//              records, tombstones and markers stay: batch-cleaner.ts.
// recovery/    The start after a shutdown or a crash: recover-log.ts, torn-write.ts. Checksums in the background:
//              scrubber.ts.
// directory/   One log directory and its failure: log-directory.ts. Several: directory-set.ts, attach-directories.ts. A
//              full disk: disk-reserve.ts. A hanging disk: disk-stall.ts. A replica's files: replica-files.ts. Stray
//              replicas: recover-directory.ts. The clean shutdown: log-shutdown.ts.
// move/        Moves of replicas between log directories: replica-move.ts.

export { type BacklogKind, type BacklogShare, DirectoryBacklog, LogBacklog } from './append/backlog.ts';
export type { AppendOrigin, LeaderAppend } from './append/leader-append.ts';
export type { BatchInspection, RecordError } from './append/prepare-append.ts';
export type { CleanerSettings } from './compaction/log-cleaner.ts';
export { attachDirectories, hasAttachedDirectories, ownerOf } from './directory/attach-directories.ts';
export { MARKER_FILE, readMarker } from './directory/directory-marker.ts';
export type { DirectorySet, DirectorySetOptions, OfflineReplica, ReplicaOrigin } from './directory/directory-set.ts';
export { STALL_MS } from './directory/disk-stall.ts';
export type { LogDirectory, LogDirectoryOptions } from './directory/log-directory.ts';
export { LogManager, type LogManagerOptions, type NewLog } from './directory/log-manager.ts';
export type { LostReplica, MissingReplicas } from './directory/missing-replicas.ts';
export type { ReplicaCheckpoint } from './directory/replica-checkpoints.ts';
export type { JournalOptions } from './journal/journal.ts';
export type { JournalEntry } from './journal/journal-format.ts';
export { readJournalFile } from './journal/read-journal-file.ts';
export { isRetriable } from './log/is-retriable.ts';
export { type EpochEnd, type EpochStart, LeaderEpochCache } from './log/leader-epoch-cache.ts';
export { Log, type ProducerSeed } from './log/log.ts';
export type { LogMirroring } from './log/log-mirroring.ts';
export type { LogOwner } from './log/log-owner.ts';
export { type LocalSegment, LogTiering } from './log/log-tiering.ts';
export type { PendingMarker } from './producers/pending-marker.ts';
export { ProducerState } from './producers/producer-state.ts';
export { FAILOVER_COORDINATOR_EPOCH } from './producers/promotion.ts';
export type { ServedBatches } from './read/batch-cache.ts';
export type { TimestampFound } from './read/cold-read.ts';
export type { LogRead } from './read/log-read.ts';
export { nothingAt } from './read/log-read.ts';
export { readBatches } from './read/read-batches.ts';
