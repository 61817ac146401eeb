import type { PartStatus } from '@moldau/core';
import { parseKey } from '../format/object-keys.ts';
import { RemoteError } from '../remote-error.ts';
import { manifestKeys, RESTORE_ADVICE, readableManifests } from '../store/stored-objects.ts';
import type { LeaderContext } from './leader-context.ts';

/**
 * Keeps a leader from changing the store while its metadata is older than the store, as after an unmarked restore of
 * the nodes. The objects that were uploaded after the backup would look like garbage to it (TS4).
 */
export class PointerCheck {
  readonly #context: LeaderContext;
  #state: 'unchecked' | 'current' | 'outdated' = 'unchecked';
  /**
   * The pointer's version when this leader began, until a check has passed. Retention and DeleteRecords raise the version
   * without the store, and this leader writes no manifest before that check.
   */
  #firstVersion: number | undefined;
  readonly #status: PartStatus;

  constructor(context: LeaderContext) {
    const { pointer, partition } = context.replica;
    this.#context = context;
    this.#firstVersion = pointer?.version ?? 0;
    this.#status = context.tier.host.stoppedParts.track('uploader', `${partition.topicName}-${partition.partition}`);
  }

  end(): void {
    this.#status.clear();
  }

  get hasFailed(): boolean {
    return this.#state === 'outdated';
  }

  /** Rejects if the pointer is outdated. Once that was ruled out, it needs no request. */
  async ensure(): Promise<void> {
    const { store, replica } = this.#context;
    if (this.#state !== 'current')
      await this.verify(await manifestKeys(store, replica.topic.remoteId, replica.partition.partition));
  }

  /** Like `ensure`, with a new listing of the partition's manifests. */
  async verify(keys: readonly string[]): Promise<void> {
    const { tier, store, replica, lifetime } = this.#context;
    const version = this.#firstVersion ?? replica.pointer?.version ?? 0;
    // A manifest is named for the version that is to commit it, so an uncommitted one is at most one ahead.
    const ahead = keys.filter((key) => (parseKey(key)?.counter ?? 0) > version + 1);
    for await (const { key } of readableManifests(store, ahead)) {
      lifetime.check();
      const message = `uploads and deletions have stopped, because the manifest ${key} is newer than the metadata; ${RESTORE_ADVICE}`;
      const { topicName: topic, partition } = replica.partition;
      if (!this.hasFailed) tier.host.logger.warn(message, { topic, partition, version });
      this.#state = 'outdated';
      this.#status.stopped(message);
      throw new RemoteError(message);
    }
    this.#state = 'current';
    this.#firstVersion = undefined;
    this.#status.resumed();
  }
}
