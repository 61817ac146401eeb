import type { StreamAcceptor, TopicId } from '@moldau/core';
import { peerAddress } from '@moldau/metadata';
import { call, methods, serveUnary } from '@moldau/rpc';
import type { ShareHost } from '../share-host.ts';
import type { TopicIdPartition } from '../share-interface.ts';

type Resume = (groupId: string, partitions: readonly TopicIdPartition[]) => void;

const CALL_TIMEOUT_MS = 4000;

/**
 * Carries a coordinator's reminders to the leaders that owe dead letters. A new leader knows nothing of a group until
 * a member fetches, and retention could delete the records before one does (Q5).
 */
export class DeadLetterReminders {
  readonly #host: ShareHost;
  readonly #resume: Resume;

  /** `resume` opens share-partitions on this broker. */
  constructor(host: ShareHost, resume: Resume) {
    this.#host = host;
    this.#resume = resume;
  }

  /** It ignores failures, because the coordinator repeats the reminder. */
  send(groupId: string, waiting: readonly TopicIdPartition[]): void {
    const { image, nodeId, transport, clock, timers } = this.#host;
    const options = { timeoutMs: CALL_TIMEOUT_MS, clock, timers };
    const leaderOf = ({ topicId, partition }: TopicIdPartition) => image.partition(topicId, partition)?.leader;
    for (const [leader, partitions] of Map.groupBy(waiting, leaderOf)) {
      const address = leader === undefined ? undefined : peerAddress(image.brokers.get(leader));
      if (leader === nodeId) this.#resume(groupId, partitions);
      else if (address !== undefined)
        call(transport, address, methods.Shares.Resume, { groupId, partitions }, options, () => {});
    }
  }

  /** Serves the reminders of other brokers. */
  readonly accept: StreamAcceptor = serveUnary(methods.Shares.Resume, ({ groupId, partitions }, _peer, reply) => {
    this.#resume(
      groupId,
      partitions.map(({ topicId, partition }) => ({ topicId: topicId as TopicId, partition })),
    );
    reply({});
  });
}
