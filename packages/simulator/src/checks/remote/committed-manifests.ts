import type { Offset } from '@moldau/core';
import type { ClusterImage, ImageDelta, RemotePointer } from '@moldau/metadata';
import {
  decodeIndex,
  decodeState,
  indexKey,
  Manifest,
  parseKey,
  partKey,
  type RemoteSegment,
  stateKey,
} from '@moldau/tiering';
import type { SimulatedStore } from '../../store/simulated-store.ts';
import type { ImageCheck } from '../image/image-check.ts';
import type { CommittedHistory } from './committed-history.ts';
import { producerDifference } from './producer-difference.ts';

type HistoryOf = (pointer: RemotePointer) => CommittedHistory | undefined;

/** TS2: at every commit, the store has exactly the committed batches from the log start to the remote end. */
export class CommittedManifests implements ImageCheck {
  readonly name = 'TS2 a committed manifest lists the committed records';
  compared = 0;
  readonly #store: SimulatedStore;
  readonly #historyOf: HistoryOf;
  /** By remote id and partition. */
  readonly #remoteEnds = new Map<string, Offset>();
  /** The keys of all objects of each segment that was checked, by the key of its index. */
  readonly #objects = new Map<string, readonly string[]>();

  /** `historyOf` returns undefined for a partition whose records the checks have not seen, such as a restored one. */
  constructor(store: SimulatedStore, historyOf: HistoryOf) {
    this.#store = store;
    this.#historyOf = historyOf;
  }

  changed(image: ClusterImage, delta: ImageDelta): string | undefined {
    for (const { topicId, partition } of delta.remotePointers) {
      const pointer = image.remote.pointer(topicId, partition);
      const problem = pointer && this.#check(pointer, `${image.remote.topics.get(topicId)!.remoteId} ${partition}`);
      if (problem !== undefined) return `${image.topics.get(topicId)!.name}-${partition}: ${problem}`;
    }
    return undefined;
  }

  /** The keys that readers of this pointer may need. */
  neededKeys(pointer: RemotePointer): string[] {
    const manifest = this.#manifestOf(pointer);
    const segments = [...(manifest?.segments(pointer.startOffset) ?? [])];
    return [pointer.manifestKey, ...segments.flatMap((segment) => this.#objects.get(indexKey(segment)) ?? [])];
  }

  /** The objects of the segments that the manifest names although they are below the pointer's start. */
  expiredKeys(pointer: RemotePointer): string[] {
    const segments = [...(this.#manifestOf(pointer)?.segmentsEndingWithin(0, pointer.startOffset) ?? [])];
    return segments.flatMap((segment) => this.#objects.get(indexKey(segment)) ?? []);
  }

  /** Whether a restore would learn the log start and all partitions of the topic from the pointer's manifest. */
  isCurrent(pointer: RemotePointer, remoteId: string, partitions: number): boolean {
    const manifest = parseKey(pointer.manifestKey)?.remoteId === remoteId ? this.#manifestOf(pointer) : undefined;
    return manifest?.startOffset === pointer.startOffset && manifest.lineage.storedPartitions >= partitions;
  }

  #manifestOf({ manifestKey, manifestCrc }: RemotePointer): Manifest | undefined {
    const bytes = this.#store.objects.get(manifestKey);
    return bytes && Manifest.decode(manifestKey, bytes, manifestCrc);
  }

  #check(pointer: RemotePointer, name: string): string | undefined {
    const { startOffset, endOffset } = pointer;
    this.compared++;
    if (endOffset < (this.#remoteEnds.get(name) ?? 0)) return `the remote end falls to ${endOffset}`;
    this.#remoteEnds.set(name, endOffset);
    if (startOffset === endOffset) return undefined;
    const manifest = this.#manifestOf(pointer);
    if (manifest === undefined) return `the manifest ${pointer.manifestKey} is missing`;
    let next = startOffset;
    for (const segment of manifest.segments(startOffset)) {
      if (next === startOffset ? segment.baseOffset > next : segment.baseOffset !== next)
        return `no segment begins at ${next}`;
      const problem = this.#objects.has(indexKey(segment)) ? undefined : this.#checkSegment(segment, pointer);
      const missing = this.#objects.get(indexKey(segment))?.find((key) => !this.#store.objects.has(key));
      if (problem ?? missing) return problem ?? `the object ${missing} is missing`;
      next = segment.endOffset;
    }
    if (next !== endOffset) return `the segments end at ${next}, but the pointer at ${endOffset}`;
    const epoch = this.#historyOf(pointer)?.epochAt(endOffset - 1) ?? pointer.lastEpoch;
    return epoch === pointer.lastEpoch
      ? undefined
      : `the pointer ends in epoch ${pointer.lastEpoch} instead of ${epoch}`;
  }

  #checkSegment(segment: RemoteSegment, pointer: RemotePointer): string | undefined {
    const { baseOffset, endOffset } = segment;
    const { objects } = this.#store;
    const [indexBytes, stateBytes] = [objects.get(indexKey(segment)), objects.get(stateKey(segment))];
    if (indexBytes === undefined || stateBytes === undefined)
      return `segment ${baseOffset} lacks its index or its state`;
    const index = decodeIndex(segment, indexBytes);
    const parts = [...new Set(index.chunks.map(({ partOffset }) => partKey(segment, partOffset)))];
    this.#objects.set(indexKey(segment), [indexKey(segment), stateKey(segment), ...parts]);
    const history = this.#historyOf(pointer);
    if (history === undefined) return undefined;
    const stored = Buffer.concat(parts.flatMap((key) => objects.get(key) ?? []));
    if (endOffset > history.endOffset || !stored.equals(Buffer.concat(history.between(baseOffset, endOffset))))
      return `segment ${baseOffset} does not have the committed batches up to ${endOffset}`;
    const transactions = history.transactionsWithin(baseOffset, endOffset);
    const open = transactions.find(({ markerOffset }) => markerOffset === Number.POSITIVE_INFINITY);
    if (open !== undefined) return `segment ${baseOffset} has records of the open transaction from ${open.firstOffset}`;
    if (pointer.startOffset > 0) return undefined;
    const { producers, markers } = decodeState(segment, stateBytes);
    const outcomes = history
      .transactionsWithin(endOffset, endOffset)
      .map((each) => `${each.firstOffset} ${!each.isAborted}`);
    const stated = markers
      .toSorted((a, b) => a.firstOffset - b.firstOffset)
      .map((each) => `${each.firstOffset} ${each.committed}`);
    const difference = producerDifference(producers, history, endOffset);
    if (difference !== undefined) return `the state of segment ${baseOffset} ${difference}`;
    return String(stated) === String(outcomes)
      ? undefined
      : `segment ${baseOffset} states the outcomes [${stated}] instead of [${outcomes}]`;
  }
}
