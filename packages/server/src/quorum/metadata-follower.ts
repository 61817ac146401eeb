import type { Clock, Halt, IoDone, Offset, PartStatus, StoppedParts, Timers } from '@moldau/core';
import { encodeSnapshot, type MetadataLoader } from '@moldau/metadata';
import type { QuorumReplica, SnapshotId } from '@moldau/raft';
import { isRetriable } from '@moldau/storage';
import type { MetadataLog } from './metadata-log.ts';
import type { SnapshotFiles } from './snapshot-files.ts';

export interface MetadataFollowerOptions {
  readonly log: MetadataLog;
  readonly snapshots: SnapshotFiles;
  readonly loader: MetadataLoader;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly halt: Halt;
  readonly stoppedParts: StoppedParts;
  /** `metadata.log.max.record.bytes.between.snapshots` */
  readonly snapshotBytes: number;
  /** Checkpoints the high watermark of the metadata log for the next start. */
  readonly checkpoint: () => void;
}

/**
 * Applies committed metadata to this node's image: synchronously if the batches are cached, and otherwise after a disk
 * read. Writes a snapshot of the image when enough has been added since the last one.
 */
export class MetadataFollower {
  readonly #options: MetadataFollowerOptions;
  readonly #snapshotStatus: PartStatus;
  #quorum: QuorumReplica | undefined;
  #highWatermark = 0 as Offset;
  /** The number of pending reads. A snapshot may arrive while older batches are being loaded. */
  #reading = 0;
  /** Set while the follower yields to the event loop. */
  #pausing = false;
  /** Set while a snapshot is written, and during the backoff after a failed one. */
  #writing = false;
  #closed = false;
  /** The end offset of the last applied change that no checkpoint marks as committed yet. */
  #uncheckpointed: Offset | undefined;

  constructor(options: MetadataFollowerOptions) {
    this.#options = options;
    this.#snapshotStatus = options.stoppedParts.track('metadata snapshot writer');
  }

  /** Loads the latest snapshot from the previous run. Call it before the quorum starts. */
  async restore(): Promise<void> {
    const { latest } = this.#options.snapshots;
    if (latest !== undefined) await this.#loadSnapshot(latest);
  }

  follow(quorum: QuorumReplica): void {
    this.#quorum = quorum;
    const { loader } = this.#options;
    loader.listen((_, delta) => {
      if (!delta.isEmpty()) this.#uncheckpointed = loader.loadedOffset;
    });
    quorum.applied(loader.loadedOffset);
    quorum.subscribe({
      onCommitted: (highWatermark) => {
        this.#highWatermark = highWatermark;
        this.#advance();
      },
      onSnapshot: (id) => this.#install(id),
    });
  }

  /** Call it before the log closes. A pending read may then fail, which says nothing about the disk. */
  close(): void {
    this.#closed = true;
  }

  #advance(): void {
    const { log, loader } = this.#options;
    if (this.#closed || this.#reading > 0 || this.#pausing) return;
    if (loader.isPublishing) loader.publishMore();
    else if (loader.loadedOffset < this.#highWatermark) {
      const batches = log.readCommitted(loader.loadedOffset, this.#highWatermark);
      if (batches === undefined) return this.#readFromDisk(loader.loadedOffset);
      loader.load(batches);
    }
    if (loader.isPublishing || loader.loadedOffset < this.#highWatermark) return this.#continueLater();
    this.#quorum!.applied(loader.loadedOffset);
    this.#checkpointIfNeeded();
    this.#snapshotIfDue();
  }

  /**
   * Checkpoints the high watermark once an applied change is flushed, so that a restart cannot undo the change (R10).
   * The no-op records of an idle leader change nothing, so they wait for the next periodic checkpoint.
   */
  #checkpointIfNeeded(): void {
    const { log, checkpoint } = this.#options;
    if (this.#uncheckpointed === undefined || log.flushedOffset < this.#uncheckpointed) return;
    this.#uncheckpointed = undefined;
    checkpoint();
  }

  /** Continues a large change in a later event-loop iteration. */
  #continueLater(): void {
    const { clock, timers } = this.#options;
    this.#pausing = true;
    timers.at(clock.now(), () => {
      this.#pausing = false;
      this.#advance();
    });
  }

  #readFromDisk(from: Offset): void {
    this.#read('log', (done) => this.#options.log.load(from, done));
  }

  #install(id: SnapshotId): void {
    this.#read('snapshot', (done) => void this.#loadSnapshot(id).then(() => done(null), done));
  }

  /** Repeats a read while file descriptors are scarce. After any other error the node cannot know the metadata. */
  #read(what: 'log' | 'snapshot', read: (done: IoDone) => void): void {
    const status = this.#options.stoppedParts.track('metadata loader');
    const done: IoDone = (error) => {
      if (this.#closed) return;
      if (error) {
        const reason = `the metadata ${what} cannot be read: ${error.message}`;
        return isRetriable(error) ? status.restartLater(reason, () => read(done)) : this.#options.halt(reason);
      }
      status.resumed();
      this.#reading--;
      this.#advance();
    };
    this.#reading++;
    read(done);
  }

  async #loadSnapshot(id: SnapshotId): Promise<void> {
    const bytes = await this.#options.snapshots.readWhole(id);
    if (bytes !== undefined) this.#options.loader.loadSnapshot(bytes, id);
  }

  #snapshotIfDue(): void {
    const { loader, clock, snapshotBytes } = this.#options;
    if (this.#writing || loader.inTransaction) return;
    if (loader.bytesSinceSnapshot < snapshotBytes) return this.#snapshotStatus.clear(); // The leader may have sent one.
    this.#writing = true;
    const id = { endOffset: loader.loadedOffset, epoch: loader.loadedEpoch };
    // Encode a copy, because the image keeps changing while the snapshot is written.
    this.#quorum!.writeSnapshot(id, encodeSnapshot(loader.image.copy(), clock.wall()), (error) => {
      if (this.#closed) return;
      if (error !== null)
        return this.#snapshotStatus.restartLater(error, () => {
          this.#writing = false;
          this.#advance();
        });
      this.#writing = false;
      this.#snapshotStatus.resumed();
      loader.snapshotTaken();
    });
  }
}
