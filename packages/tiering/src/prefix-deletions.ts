import { type Instant, minOf, type Uuid } from '@moldau/core';
import { methods } from '@moldau/rpc';
import { topicPrefix } from './format/object-keys.ts';
import { expected } from './remote-error.ts';
import type { Tier } from './tier.ts';
import { callController } from './tiering-host.ts';

/**
 * Empties the prefixes that the metadata lists for deletion, and no others (TS4). The unfenced broker with the lowest id
 * among those with a store does this. Two brokers that do it at once do no harm.
 */
export class PrefixDeletions {
  readonly #tier: Tier;
  /** When this broker first found each prefix empty or made it so. */
  readonly #emptiedAt = new Map<Uuid, Instant>();
  #isRunning = false;

  constructor(tier: Tier) {
    this.#tier = tier;
  }

  tick(): void {
    const { image, nodeId } = this.#tier.host;
    for (const remoteId of this.#emptiedAt.keys())
      if (!image.remote.deletions.has(remoteId)) this.#emptiedAt.delete(remoteId);
    if (this.#isRunning || image.remote.dueDeletions.length === 0) return;
    const able = [...image.brokers.values()].filter(({ fenced, hasObjectStore }) => !fenced && hasObjectStore);
    if (minOf(able.map(({ id }) => id)) !== nodeId) return;
    this.#isRunning = true;
    void this.#run()
      .catch(expected)
      .then(() => {
        this.#isRunning = false;
      });
  }

  async #run(): Promise<void> {
    const { host, store, marker, lifetime, limits } = this.#tier;
    for (const remoteId of host.image.remote.dueDeletions) {
      const emptiedAt = this.#emptiedAt.get(remoteId);
      if (emptiedAt !== undefined && host.clock.now() - emptiedAt < limits.deleteAgainMs) continue;
      // In another store the prefix would look empty.
      await marker.verify();
      const keys = (await store.list(topicPrefix(remoteId))).map(({ key }) => key);
      await store.delete(keys, lifetime);
      if (keys.length > 0) host.logger.info('deleted the objects of a topic', { remoteId, objects: keys.length });
      if (emptiedAt === undefined) this.#emptiedAt.set(remoteId, host.clock.now());
      else await callController(host, lifetime, methods.Controller.FinishRemoteDeletion, { remoteId });
    }
  }
}
