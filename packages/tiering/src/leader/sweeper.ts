import type { Instant, Offset } from '@moldau/core';
import type { RemotePointer } from '@moldau/metadata';
import type { Manifest } from '../format/manifest.ts';
import { deletionMarksPrefix, parseKey } from '../format/object-keys.ts';
import { expected } from '../remote-error.ts';
import { manifestKeys, type StoredManifest } from '../store/stored-objects.ts';
import { droppedFolders, findGarbage, type Garbage } from './find-garbage.ts';
import type { LeaderContext } from './leader-context.ts';
import type { PointerCheck } from './pointer-check.ts';

/**
 * Deletes the objects of one partition that the committed manifest does not name (TS4). It runs beside the uploads, so
 * that neither waits for the other.
 */
export class Sweeper {
  /** Why the last run failed. */
  problem: string | undefined;
  readonly #context: LeaderContext;
  readonly #pointerCheck: PointerCheck;
  /** It stays for a while, for readers that still have the old manifest. */
  readonly #garbage: (Garbage & { readonly since: Instant })[] = [];
  /** The keys that the running attempt has begun to write. */
  #written: string[] = [];
  /** During a sweep: the folders and manifests that it must leave alone. */
  #known: Set<string> | undefined;
  /** The replaced manifests of earlier leaders, which stay until their epochs are swept. Undefined after that. */
  #unswept: string[] | undefined = [];
  /** The segments up to this offset have been handed to `#garbage`. */
  #droppedTo = 0;
  #sweepAt = Number.POSITIVE_INFINITY;
  #fullSweepAt: number;
  /** When the PUTs that this leader or an earlier one has given up will have landed, if they ever do. */
  #settledAt = 0;
  #isRunning = false;
  #failures = 0;
  #retryAt = 0;

  constructor(context: LeaderContext, pointerCheck: PointerCheck) {
    const { host, limits } = context.tier;
    this.#context = context;
    this.#pointerCheck = pointerCheck;
    this.sweepSoon();
    // The partitions of a broker that has restarted take their turns over the whole interval.
    this.#fullSweepAt = this.#settledAt + host.random.next() * limits.sweepIntervalMs;
  }

  /** Called when the store may have objects that this leader does not know. */
  sweepSoon(): void {
    const { clock, configuration } = this.#context.tier.host;
    const settlingMs =
      configuration['broker.session.timeout.ms'] + 2 * configuration['remote.log.storage.request.timeout.ms'];
    this.#settledAt = clock.now() + settlingMs;
    this.#sweepAt = Math.min(this.#sweepAt, this.#settledAt);
  }

  /**
   * Runs a step that writes objects and then commits them. While the leadership lasts, a step that fails has committed
   * nothing, so its objects are deleted at once. Otherwise the attempts would fill a store that has little room.
   */
  async attempt<Result>(step: () => Promise<Result>): Promise<Result> {
    try {
      return await step();
    } catch (error) {
      this.sweepSoon();
      const { store, replica } = this.#context;
      if (!this.#written.includes(replica.pointer?.manifestKey ?? ''))
        await store.delete(this.#written).catch(expected);
      throw error;
    } finally {
      this.#written = [];
    }
  }

  willPut(key: string): void {
    this.#written.push(key);
    this.#known?.add(folderOrKey(key));
  }

  /** Called when the commit of `successor` has made the manifest of `pointer`, and perhaps its first segments, garbage. */
  replaced({ key, manifest }: StoredManifest, pointer: RemotePointer, successor: Manifest): void {
    const { replica, leaderEpoch } = this.#context;
    const parsed = parseKey(key)!;
    const isOwn = parsed.remoteId === replica.topic.remoteId;
    const mustWait = isOwn && parsed.leaderEpoch < leaderEpoch && this.#unswept !== undefined;
    if (mustWait) this.#unswept!.push(key);
    const isGarbage = isOwn ? !mustWait : successor.lineage.inheritedManifest === key;
    this.#add({ folders: this.#drop(manifest, pointer, successor.startOffset), manifests: isGarbage ? [key] : [] });
  }

  /**
   * Starts what is due. It backs off by itself. While `isStalled`, no new manifest may come, perhaps because the store
   * is full, so the segments below the pointer's start are deleted although the committed manifest names them.
   */
  tick(isStalled: boolean): void {
    const { tier, replica, lifetime } = this.#context;
    const { clock } = tier.host;
    const { pointer, reader } = replica;
    if (isStalled && pointer !== undefined && reader.held?.key === pointer.manifestKey)
      this.#add({ folders: this.#drop(reader.held.manifest, pointer, pointer.startOffset), manifests: [] });
    if (this.#isRunning || lifetime.isOver || clock.now() < this.#retryAt || !tier.marker.isVerified) return;
    this.#isRunning = true;
    void this.#runDue()
      .then(
        () => {
          this.#failures = 0;
          this.problem = undefined;
        },
        (error) => {
          this.problem = expected(error).message;
          this.#retryAt = clock.now() + lifetime.backoffMs(++this.#failures);
        },
      )
      .then(() => {
        this.#isRunning = false;
      });
  }

  /** The folders that expire with this start offset. Those that a restore has skipped do not count in the pointer. */
  #drop(manifest: Manifest, pointer: RemotePointer, startOffset: Offset): string[] {
    if (startOffset <= manifest.startOffset) return [];
    const from = Math.max(this.#droppedTo, manifest.startOfLast(pointer.bytes));
    this.#droppedTo = Math.max(from, Math.min(startOffset, manifest.endOffset));
    return droppedFolders(this.#context.replica.topic, manifest, from, startOffset);
  }

  async #runDue(): Promise<void> {
    const { tier, replica, store } = this.#context;
    const { host, sweepSlots } = tier;
    const delayMs = tier.settingsOf(replica.partition.topicName)['file.delete.delay.ms'];
    while (this.#garbage.length > 0 && host.clock.now() - this.#garbage[0]!.since >= delayMs) {
      await this.#pointerCheck.ensure();
      const { folders, manifests, since } = this.#garbage[0]!;
      let done = 0;
      try {
        for (; done < folders.length; done++) await sweepSlots.run(() => store.deleteBelow(folders[done]!, isOfBroker));
      } finally {
        this.#garbage[0] = { folders: folders.slice(done), manifests, since };
      }
      if (manifests.length > 0) await sweepSlots.run(() => store.delete(manifests));
      this.#garbage.shift();
    }
    if (host.clock.now() >= Math.min(this.#sweepAt, this.#fullSweepAt)) await sweepSlots.run(() => this.#sweep());
  }

  async #sweep(): Promise<void> {
    const { tier, replica, store, lifetime } = this.#context;
    lifetime.check();
    const committed = replica.reader.held;
    // Without the pointer's manifest, live objects would look like orphans. The uploads read it, or replace it.
    if ((committed?.key ?? '') !== (replica.pointer?.manifestKey ?? '')) return;
    const startedAt = tier.host.clock.now();
    const isFull = startedAt >= this.#fullSweepAt;
    const found = this.#garbage.flatMap(({ folders, manifests }) => [...folders, ...manifests]);
    const known = new Set([...this.#written.map(folderOrKey), ...found]);
    this.#known = known;
    try {
      const ownKeys = await manifestKeys(store, replica.topic.remoteId, replica.partition.partition);
      await this.#pointerCheck.verify(ownKeys);
      const { folders, manifests } = await findGarbage(this.#context, { committed, ownKeys, known, isFull });
      this.#add({ folders, manifests: [...new Set([...manifests, ...(this.#unswept ?? [])])] });
    } finally {
      this.#known = undefined;
    }
    this.#unswept = undefined;
    this.#sweepAt = startedAt < this.#settledAt ? this.#settledAt : Number.POSITIVE_INFINITY;
    if (!isFull) return;
    this.#fullSweepAt = startedAt + tier.limits.sweepIntervalMs;
    // A recovered copy of this cluster may have deleted its copy of the topic, which lives on here.
    if (replica.partition.partition === 0) await store.deleteBelow(deletionMarksPrefix(replica.topic.remoteId));
  }

  #add(garbage: Garbage): void {
    if (garbage.folders.length + garbage.manifests.length > 0)
      this.#garbage.push({ ...garbage, since: this.#context.tier.host.clock.now() });
  }
}

function isOfBroker(key: string): boolean {
  return parseKey(key) !== undefined;
}

function folderOrKey(key: string): string {
  return parseKey(key)?.folder ?? key;
}
