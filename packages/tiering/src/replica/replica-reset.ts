import { NO_EPOCH } from '@moldau/core';
import { hasRemoteRecords, type RemotePointer } from '@moldau/metadata';
import type { ProducerSeed } from '@moldau/storage';
import { emptyState } from '../format/segment-state.ts';
import { expected } from '../remote-error.ts';
import { readManifest, readState } from '../store/stored-objects.ts';
import type { Tier } from '../tier.ts';
import { continuesRemote, type TieredPartition } from './tiered-partition.ts';

/**
 * Restarts a replica's log at the remote end, with the producers of the records before it (TS5). The replica has no role
 * meanwhile. It happens to a new replica, to one that the leader has left behind, and to a leader that lacks records of
 * the store, which only an unclean election or lost writes can cause.
 */
export class ReplicaReset {
  /** Why the last attempt failed. */
  problem: string | undefined;
  readonly #tier: Tier;
  readonly #replica: TieredPartition;
  #isRunning = false;
  /** The leader has said that it cannot serve this follower. */
  #isDemanded = false;
  #failures = 0;

  constructor(tier: Tier, replica: TieredPartition) {
    this.#tier = tier;
    this.#replica = replica;
  }

  /** Returns false if the replica must stay offline. Its role is then applied again after the reset. */
  prepare(willLead: boolean): boolean {
    const { log, pointer, tiering, topic } = this.#replica;
    if (topic.restoredEpoch !== NO_EPOCH && this.#replica.partition.mirror === undefined)
      tiering.restoredAt(topic.restoredEpoch);
    if (this.#isRunning) return false;
    const isDemanded = this.#isDemanded;
    this.#isDemanded = false;
    if (continuesRemote(log, pointer)) {
      this.problem = undefined;
      return true;
    }
    // While the store fails, a new follower copies the leader's disk if that still has everything.
    const maySkip = log.startOffset === log.endOffset && this.#failures === 0 && !this.#tier.store.isFailing;
    if (!willLead && !isDemanded && !maySkip) return true;
    this.#isRunning = true;
    void this.#run(pointer!);
    return false;
  }

  demand(): void {
    this.#isDemanded = true;
    // The fetcher is handling a response for this partition, and must finish before the partition leaves it.
    void Promise.resolve().then(() => this.#reapply());
  }

  async #run(pointer: RemotePointer): Promise<void> {
    const { partition, log, tiering } = this.#replica;
    const { host, lifetime } = this.#tier;
    const fields = { topic: partition.topicName, partition: partition.partition, remoteEnd: pointer.endOffset };
    try {
      const seed = await this.#loadSeed(pointer);
      if (this.#replica.pointer !== undefined && partition.role.kind === 'offline' && !lifetime.isOver) {
        host.logger.info('a replica starts at the remote end', { ...fields, logEndOffset: log.endOffset });
        await tiering.resetTo(pointer.endOffset, seed);
      }
      this.#failures = 0;
    } catch (error) {
      this.problem = expected(error).message;
      if (this.#failures++ === 0 && !lifetime.isOver)
        host.logger.warn('a replica cannot start at the remote end; retrying', { ...fields, cause: this.problem });
      await lifetime.backOff(this.#failures).catch(expected);
    }
    this.#isRunning = false;
    this.#reapply();
  }

  async #loadSeed(pointer: RemotePointer): Promise<ProducerSeed> {
    if (!hasRemoteRecords(pointer)) return emptyState();
    const { store } = this.#tier;
    const { last } = await readManifest(store, pointer, this.#replica.topic.remoteId);
    return last === undefined ? emptyState() : await readState(store, last);
  }

  #reapply(): void {
    if (!this.#tier.lifetime.isOver) this.#tier.host.replicas.reapply(this.#replica.partition);
  }
}
