import { isDeepStrictEqual } from 'node:util';
import { NO_EPOCH, type Offset, type Timestamp } from '@moldau/core';
import { hasRemoteRecords, ResourceType } from '@moldau/metadata';
import { Manifest, type ManifestContents, type TopicDescription } from '../format/manifest.ts';
import { drawNonce, manifestKey } from '../format/object-keys.ts';
import { hasForeignManifest, readManifest } from '../store/stored-objects.ts';
import { type LeaderContext, putAsLeader, retrying } from './leader-context.ts';
import type { PointerWriter } from './pointer-writer.ts';
import type { Sweeper } from './sweeper.ts';

interface Records extends Pick<ManifestContents, 'startOffset' | 'epochs' | 'segments'> {
  /** The manifest whose segments come before `segments`. */
  readonly earlier?: Manifest | undefined;
}

/** Keeps the manifest of a partition in step with its records, its log start offset and its topic. */
export class ManifestWriter {
  readonly #context: LeaderContext;
  readonly #pointers: PointerWriter;
  readonly #sweeper: Sweeper;

  constructor(context: LeaderContext, pointers: PointerWriter, sweeper: Sweeper) {
    this.#context = context;
    this.#pointers = pointers;
    this.#sweeper = sweeper;
  }

  /**
   * The committed manifest. It is undefined if it lists nothing that is still needed and is not in memory, so deleting
   * the records gets a partition past a manifest that was lost.
   */
  async current(): Promise<Manifest | undefined> {
    const { tier, replica, lifetime } = this.#context;
    const { pointer } = this.#pointers;
    const key = pointer.manifestKey;
    if (replica.reader.held?.key === key) return replica.reader.held.manifest;
    if (!hasRemoteRecords(pointer)) return undefined;
    const manifest = await readManifest(tier.store, pointer, replica.topic.remoteId);
    lifetime.check();
    replica.reader.held = { key, manifest };
    return manifest;
  }

  /** What the next manifest keeps of this one. */
  retained(manifest: Manifest | undefined): Records {
    const { startOffset, endOffset } = this.#pointers.pointer;
    if (manifest === undefined || startOffset === endOffset) return { startOffset, epochs: [], segments: [] };
    const from = Math.max(startOffset, manifest.startOffset) as Offset;
    return { startOffset: from, epochs: manifest.epochs.entries, segments: [], earlier: manifest };
  }

  /** Commits a new manifest if the present one is outdated or not the topic's own. */
  async refresh(): Promise<void> {
    const manifest = await this.current();
    const { pointer } = this.#pointers;
    if (pointer.version === 0) return;
    const isCurrent =
      manifest?.startOffset === pointer.startOffset &&
      !hasForeignManifest(pointer, this.#context.replica.topic.remoteId) &&
      isDeepStrictEqual(manifest.topic, this.#describeTopic());
    if (!isCurrent) await this.commit(this.retained(manifest));
  }

  /** All objects of these segments must be in the store by now (TS2). What the manifest drops is deleted later. */
  async commit({ startOffset, epochs, segments, earlier }: Records): Promise<void> {
    const { tier, replica, leaderEpoch, lifetime } = this.#context;
    const { clock, random } = tier.host;
    const { partition } = replica.partition;
    const writtenAt = Math.floor(clock.wall()) as Timestamp;
    const topic = this.#describeTopic();
    const manifest = Manifest.of({ topic, partition, writtenAt, startOffset, epochs, segments }, earlier);
    const name = { remoteId: replica.topic.remoteId, partition, leaderEpoch, nonce: drawNonce(random) };
    const { version, manifestKey: replacedKey } = this.#pointers.pointer;
    const key = manifestKey(name, version + 1);
    await putAsLeader(this.#context, key, manifest.encoded);
    // A mount may have gone since the last check, and the objects would then be on this broker's own disk.
    await retrying(lifetime, () => tier.marker.verify());
    await this.#pointers.update((current) => ({
      ...manifest.summary(),
      // DeleteRecords may have raised the start meanwhile, even beyond the manifest's end.
      startOffset: current.version === 0 ? startOffset : (Math.max(current.startOffset, startOffset) as Offset),
      endOffset: Math.max(current.endOffset, manifest.endOffset) as Offset,
      lastEpoch: current.endOffset > manifest.endOffset ? NO_EPOCH : manifest.lastEpoch,
      manifestKey: key,
      manifestCrc: manifest.crc,
    }));
    const replaced = replica.reader.held?.key === replacedKey ? replica.reader.held : undefined;
    replica.reader.held = { key, manifest };
    if (replaced !== undefined) this.#sweeper.replaced(replaced, manifest);
    else if (replacedKey !== '') this.#sweeper.sweepSoon();
  }

  #describeTopic(): TopicDescription {
    const { image, clusterId } = this.#context.tier.host;
    const { topicId, topicName: name, partition } = this.#context.replica.partition;
    const partitions = image.topics.get(topicId)?.partitions ?? [];
    const { replicas = [], adding = [] } = partitions[partition] ?? {};
    // Throttles name the brokers of this cluster, and change with every reassignment.
    const configs = [...image.configs.of(ResourceType.TOPIC, name)].filter(
      ([setting]) => !setting.endsWith('.throttled.replicas'),
    );
    const replicationFactor = replicas.length - adding.length;
    return { name, clusterId, partitions: partitions.length, replicationFactor, configs: Object.fromEntries(configs) };
  }
}
