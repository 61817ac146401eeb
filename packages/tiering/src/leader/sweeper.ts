import type { Instant, LeaderEpoch } from '@moldau/core';
import { ownedIds } from '@moldau/metadata';
import type { Manifest } from '../format/manifest.ts';
import { parseKey, partitionPrefix, segmentFolder } from '../format/object-keys.ts';
import { expected } from '../remote-error.ts';
import type { StoredManifest } from '../store/stored-objects.ts';
import type { LeaderContext } from './leader-context.ts';

/** Objects that no manifest will name again. They stay for readers that still have the old one. */
interface Garbage {
  readonly since: Instant;
  readonly keys: readonly string[];
  readonly folders: readonly string[];
}

/** Deletes the objects of one partition that the committed manifest does not name (TS4). */
export class Sweeper {
  /** Why the last run failed. */
  problem: string | undefined;
  readonly #context: LeaderContext;
  readonly #garbage: Garbage[] = [];
  #sweepAt: number;
  /** When the PUTs that this leader or an earlier one has given up will have landed, if they ever do. */
  #settledAt = 0;
  #failures = 0;
  #retryAt = 0;

  constructor(context: LeaderContext) {
    this.#context = context;
    this.#sweepAt = Number.POSITIVE_INFINITY;
    this.sweepSoon();
  }

  /** Called when the store may have objects that this leader does not know. */
  sweepSoon(): void {
    const { clock, configuration } = this.#context.tier.host;
    const settlingMs =
      configuration['broker.session.timeout.ms'] + 2 * configuration['remote.log.storage.request.timeout.ms'];
    this.#settledAt = clock.now() + settlingMs;
    this.#sweepAt = Math.min(this.#sweepAt, this.#settledAt);
  }

  /** Called when the commit of `successor` has made a manifest, and perhaps its first segments, garbage. */
  replaced({ key, manifest }: StoredManifest, successor: Manifest): void {
    const dropped = manifest.segmentsBelow(successor.startOffset);
    const owned = ownedIds(this.#context.replica.topic);
    const folders = dropped.filter(({ remoteId }) => owned.includes(remoteId)).map(segmentFolder);
    this.#add(owned.includes(parseKey(key)!.remoteId) ? [key] : [], folders);
  }

  /**
   * Runs what is due. No upload may run meanwhile, and `committed` must be the pointer's manifest, if it has one. It
   * backs off by itself, so that a store that rejects deletions does not slow the uploads down.
   */
  async run(committed: StoredManifest | undefined): Promise<void> {
    const { tier, lifetime } = this.#context;
    const { clock } = tier.host;
    if (clock.now() < this.#retryAt) return;
    try {
      await this.#runDue(committed);
      this.#failures = 0;
      this.problem = undefined;
    } catch (error) {
      this.problem = expected(error).message;
      this.#retryAt = clock.now() + lifetime.backoffMs(++this.#failures);
    }
  }

  async #runDue(committed: StoredManifest | undefined): Promise<void> {
    const { tier, replica, lifetime } = this.#context;
    const { store, host } = tier;
    if (host.clock.now() >= this.#sweepAt) await this.#sweep(committed);
    const delayMs = tier.settingsOf(replica.partition.topicName)['file.delete.delay.ms'];
    while (this.#garbage.length > 0 && host.clock.now() - this.#garbage[0]!.since >= delayMs) {
      const { keys, folders } = this.#garbage[0]!;
      await store.delete(keys, lifetime);
      for (const folder of folders) await store.delete(await this.#keysBelow(folder), lifetime);
      this.#garbage.shift();
    }
  }

  async #sweep(committed: StoredManifest | undefined): Promise<void> {
    const { tier, replica, leaderEpoch } = this.#context;
    const startedAt = tier.host.clock.now();
    for (const remoteId of ownedIds(replica.topic)) {
      const keys = await this.#keysBelow(partitionPrefix(remoteId, replica.partition.partition));
      this.#add(orphansAmong(keys, committed, leaderEpoch), []);
    }
    this.#sweepAt = startedAt < this.#settledAt ? this.#settledAt : startedAt + tier.limits.sweepIntervalMs;
  }

  async #keysBelow(prefix: string): Promise<string[]> {
    return (await this.#context.tier.store.list(prefix)).map(({ key }) => key);
  }

  #add(keys: readonly string[], folders: readonly string[]): void {
    if (keys.length + folders.length > 0)
      this.#garbage.push({ since: this.#context.tier.host.clock.now(), keys, folders });
  }
}

/**
 * The keys that brokers have written, up to this leader epoch, and that the manifest does not name. Those of later
 * epochs stay, because a deposed leader does not know the manifests of its successors.
 */
export function orphansAmong(
  keys: readonly string[],
  committed: StoredManifest | undefined,
  leaderEpoch: LeaderEpoch,
): string[] {
  const folders = new Set(committed?.manifest.segments().map(segmentFolder));
  return keys.filter((key) => {
    const parsed = parseKey(key);
    if (parsed === undefined || parsed.leaderEpoch > leaderEpoch) return false;
    return parsed.folder === undefined ? key !== committed?.key : !folders.has(parsed.folder);
  });
}
