import { minOf, type Uuid } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { Manifest } from './format/manifest.ts';
import { Ended, expected } from './remote-error.ts';
import { markDeleted, UNMARKED_WARNING } from './store/deletion-marks.ts';
import { emptyPrefix } from './store/empty-prefix.ts';
import { anyNewestManifest } from './store/stored-objects.ts';
import type { Tier } from './tier.ts';
import { callController } from './tiering-host.ts';

/** A mark takes seconds to fail. After this many failures in a row a run tries no more, so a full store gets room soon. */
const MARK_FAILURES_MAX = 2;

/**
 * Empties the prefixes that the metadata lists for deletion, and no others (TS4). The unfenced broker with the lowest id
 * among those with a store does this. Two brokers that do it at once do no harm.
 */
export class PrefixDeletions {
  readonly #tier: Tier;
  /** When the further passes are due, for each prefix that this broker has found empty or made so. */
  readonly #passes = new Map<Uuid, number[]>();
  /** The prefixes that this broker has marked as deleted. */
  readonly #marked = new Set<Uuid>();
  /** The prefixes whose failed mark this broker has logged. */
  readonly #warned = new Set<Uuid>();
  /** The errors of this run's marks since the last one that succeeded. */
  #markFailures: unknown[] = [];
  #isRunning = false;

  constructor(tier: Tier) {
    this.#tier = tier;
  }

  tick(): void {
    const { image, nodeId } = this.#tier.host;
    for (const known of [this.#passes, this.#marked, this.#warned])
      for (const remoteId of known.keys()) if (!image.remote.deletions.has(remoteId)) known.delete(remoteId);
    if (this.#isRunning || image.remote.deletions.size === 0) return;
    const able = [...image.brokers.values()].filter(({ fenced, hasObjectStore }) => !fenced && hasObjectStore);
    if (minOf(able.map(({ id }) => id)) !== nodeId) return;
    this.#isRunning = true;
    void this.#run().then(() => {
      this.#isRunning = false;
    });
  }

  /** A prefix that fails is tried again at the next tick. The store has reported the cause. */
  async #run(): Promise<void> {
    const { image } = this.#tier.host;
    const due = [...image.remote.dueDeletions];
    this.#markFailures = [];
    // All marks come first, because only a topic's own manifests explain the prefixes that it has inherited.
    for (const remoteId of [...image.remote.deletions]) await this.#mark(remoteId).catch(expected);
    for (const remoteId of due) await this.#empty(remoteId).catch(expected);
  }

  async #mark(remoteId: Uuid): Promise<void> {
    const { host, store, marker } = this.#tier;
    if (this.#marked.has(remoteId) || this.#passes.has(remoteId)) return;
    await marker.verify();
    try {
      if (this.#markFailures.length >= MARK_FAILURES_MAX) throw this.#markFailures.at(-1);
      await markDeleted(store, remoteId, host.clock.wall());
      this.#markFailures = [];
      this.#marked.add(remoteId);
    } catch (error) {
      if (error instanceof Ended) throw error;
      const cause = expected(error).message;
      this.#markFailures.push(error);
      if (!this.#warned.has(remoteId)) host.logger.warn(UNMARKED_WARNING, { remoteId, cause });
      this.#warned.add(remoteId);
    }
  }

  async #empty(remoteId: Uuid): Promise<void> {
    const { host, store, marker, lifetime } = this.#tier;
    const passes = this.#passes.get(remoteId);
    if (passes !== undefined && host.clock.now() < passes[0]!) return;
    // In another store the prefix would look empty.
    await marker.verify();
    await this.#markPredecessors(await anyNewestManifest(store, remoteId));
    const { deleted } = await emptyPrefix(store, remoteId);
    if (deleted > 0) host.logger.info('deleted the objects of a topic', { remoteId, objects: deleted });
    if (passes === undefined) this.#passes.set(remoteId, this.#furtherPasses());
    else if (passes.length > 1) passes.shift();
    else await callController(host, lifetime, methods.Controller.FinishRemoteDeletion, { remoteId });
  }

  /** One pass follows the uploads that were in flight at the deletion, and the last one those of a paused leader. */
  #furtherPasses(): number[] {
    const { host, limits } = this.#tier;
    const inFlightMs = 2 * host.configuration['remote.log.storage.request.timeout.ms'];
    const delays = inFlightMs < limits.deleteAgainMs ? [inFlightMs, limits.deleteAgainMs] : [limits.deleteAgainMs];
    return delays.map((delayMs) => host.clock.now() + delayMs);
  }

  /** Marks the prefixes that the deleted topic had in this cluster before a recovery of the quorum. */
  async #markPredecessors(manifest: Manifest | undefined): Promise<void> {
    const { host, store } = this.#tier;
    for (const remoteId of manifest?.lineage.borrowedIds ?? []) {
      const earlier = await anyNewestManifest(store, remoteId);
      // A drill borrows from a topic that lives on, and its cluster may have been given the same id.
      const isSameTopic = earlier?.lineage.restoredEpoch === manifest!.lineage.restoredEpoch;
      if (!isSameTopic || earlier.topic.name !== manifest!.topic.name || earlier.topic.clusterId !== host.clusterId)
        continue;
      // A full store must still be emptied. Earlier failures do not skip this mark, because the prefix itself stays.
      await markDeleted(store, remoteId, host.clock.wall()).catch((error) =>
        host.logger.warn(
          'cannot mark the earlier prefix of a deleted topic; purge it, or a restore brings the topic back',
          {
            remoteId,
            cause: expected(error).message,
          },
        ),
      );
    }
  }
}
