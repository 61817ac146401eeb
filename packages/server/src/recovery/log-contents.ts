import { type LeaderEpoch, NO_EPOCH, type Offset, type TopicId } from '@moldau/core';
import { type ClusterImage, MetadataLoader, peerAddress } from '@moldau/metadata';
import type { RaftLogView } from '@moldau/raft';
import type { messages } from '@moldau/rpc';
import type { Log } from '@moldau/storage';
import type { MetadataLog } from '../quorum/metadata-log.ts';
import type { SnapshotFiles } from '../quorum/snapshot-files.ts';

/** Describes the metadata log for `chooseLog`. `highWatermark` is the highest that the running replica has seen. */
export function metadataPosition(
  log: RaftLogView,
  highWatermark: number,
  voteEpoch: number,
): messages.peer.MetadataPosition {
  const { lastEpoch, endOffset } = log;
  const known = Math.max(highWatermark, log.committedOffset, log.latestSnapshot?.endOffset ?? 0);
  const committedOffset = Math.min(known, endOffset);
  const epochs: messages.peer.MetadataEpoch[] = [];
  let end = log.endOffsetForEpoch(lastEpoch);
  while (end.epoch !== NO_EPOCH && end.endOffset >= committedOffset) {
    epochs.unshift({ epoch: end.epoch, endOffset: end.endOffset });
    if (end.epoch === 0) break;
    end = log.endOffsetForEpoch((end.epoch - 1) as LeaderEpoch);
  }
  return { voteEpoch, lastEpoch, endOffset, committedOffset, epochs };
}

/**
 * The image at the end of the metadata log, committed or not. A recovery that chooses this log commits all of it. It is
 * also the only source on a node that has restarted without a quorum, whose own image ends at its snapshot.
 */
export class LogEndImage {
  readonly #log: MetadataLog;
  readonly #snapshots: SnapshotFiles;
  #cached: { readonly logEnd: string; readonly image: ClusterImage } | undefined;

  constructor(log: MetadataLog, snapshots: SnapshotFiles) {
    this.#log = log;
    this.#snapshots = snapshots;
  }

  /** Rejects if the log cannot be read, or is truncated meanwhile. */
  async read(): Promise<ClusterImage> {
    const logEnd = `${this.#log.lastEpoch} ${this.#log.endOffset}`;
    const cached = this.#cached?.logEnd === logEnd ? this.#cached.image : undefined;
    if (cached !== undefined) return cached;
    const image = await replayLog(this.#log, this.#snapshots);
    this.#cached = { logEnd, image };
    return image;
  }
}

async function replayLog(log: MetadataLog, snapshots: SnapshotFiles): Promise<ClusterImage> {
  const loader = new MetadataLoader();
  const { latest } = snapshots;
  const snapshot = latest && (await snapshots.readWhole(latest));
  if (snapshot !== undefined) loader.loadSnapshot(snapshot, latest!);
  while (loader.loadedOffset < log.endOffset) {
    const from = loader.loadedOffset;
    const batches = await log.readBatches(from);
    if (batches !== undefined) loader.load(batches);
    if (loader.loadedOffset === from) throw new Error(`the metadata log cannot be read at offset ${from}`);
  }
  return loader.image;
}

/** Returns the ends of the partitions' logs. */
export function topicCopies(logs: Iterable<Log>): messages.peer.TopicCopies[] {
  const byTopic = Map.groupBy(logs, ({ topicId }): TopicId => topicId);
  return Array.from(byTopic, ([topicId, its]) => ({
    topicId,
    partitions: its.map(({ partition }) => partition),
    lastEpochs: its.map((log) =>
      log.endOffset > log.startOffset ? log.epochAt((log.endOffset - 1) as Offset) : log.lastEpoch,
    ),
    endOffsets: its.map(({ endOffset }) => endOffset),
  }));
}

/** The brokers and controllers of an image. A node that has both roles may appear twice. */
export function knownNodes(image: ClusterImage): messages.peer.RecoveryNode[] {
  const brokers = Array.from(image.brokers.values(), (broker) => ({
    id: broker.id,
    address: peerAddress(broker) ?? '',
  }));
  return [...brokers, ...image.controllers.values()].map(({ id, address }) => ({ id, directoryId: '', address }));
}
