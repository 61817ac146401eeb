import { Errors, errorInfo, NO_EPOCH, Slots, type Timestamp } from '@moldau/core';
import type { RemotePointer } from '@moldau/metadata';
import { methods } from '@moldau/rpc';
import { Ended } from '../remote-error.ts';
import { callController } from '../tiering-host.ts';
import type { LeaderContext } from './leader-context.ts';

type Change = (current: RemotePointer) => Partial<RemotePointer> | undefined;

const RETRY_MS = 200;

/** Commits the pointers of one leadership, one after the other. It never uses the store. */
export class PointerWriter {
  readonly #context: LeaderContext;
  readonly #turn = new Slots(1);
  #onChange: (() => void) | undefined;

  constructor(context: LeaderContext) {
    this.#context = context;
  }

  /** The committed pointer. Before the first commit it is one of version 0, which starts where the log does. */
  get pointer(): RemotePointer {
    const { pointer, partition, log } = this.#context.replica;
    return (
      pointer ?? {
        topicId: partition.topicId,
        partition: partition.partition,
        version: 0,
        startOffset: log.startOffset,
        endOffset: log.startOffset,
        lastEpoch: NO_EPOCH,
        maxTimestamp: -1 as Timestamp,
        bytes: 0,
        manifestKey: '',
        manifestCrc: 0,
      }
    );
  }

  /**
   * Resolves when the broker's image has the change. It rejects only with the end of the leadership, so the caller never
   * goes on without knowing whether its objects are part of the log (TS4).
   */
  update(change: Change): Promise<void> {
    return this.#turn.run(async () => {
      const { lifetime } = this.#context;
      lifetime.check();
      const current = this.pointer;
      const changed = change(current);
      if (changed === undefined) return;
      const pointer = { ...current, ...changed, version: current.version + 1 };
      await this.#commit(pointer);
      while (this.pointer.version < pointer.version)
        await lifetime.wait<void>((done) => {
          this.#onChange = done;
          return { cancel() {} };
        });
      lifetime.check();
    });
  }

  /** Called when the image has a new pointer. */
  changed(): void {
    this.#onChange?.();
    this.#onChange = undefined;
  }

  async #commit({ topicId, ...pointer }: RemotePointer): Promise<void> {
    const { tier, replica, leaderEpoch, lifetime } = this.#context;
    const { nodeId: brokerId, lifecycle, logger } = tier.host;
    const { remoteId } = replica.topic;
    const request = { brokerId, brokerEpoch: lifecycle.brokerEpoch, topicId, remoteId, leaderEpoch, pointer };
    for (;;) {
      const response = await callController(tier.host, lifetime, methods.Controller.CommitRemote, request);
      if (response?.error === Errors.NONE) return;
      if (response !== undefined) {
        // An earlier attempt may have been applied, so this leader no longer knows the pointer.
        const fields = { topic: replica.partition.topicName, partition: pointer.partition, leaderEpoch };
        logger.info('the controller has ended the uploads of a leader', {
          ...fields,
          error: errorInfo(response.error).name,
        });
        lifetime.end();
        throw new Ended();
      }
      await lifetime.sleep(RETRY_MS);
    }
  }
}
