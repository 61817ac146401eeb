import { Errors, type StreamAcceptor, type TopicId } from '@moldau/core';
import { peerAddress } from '@moldau/metadata';
import { call, methods, serveUnary } from '@moldau/rpc';
import type { ShareHost } from '../share-host.ts';

const CALL_TIMEOUT_MS = 2000;

/** Finds out from a group's coordinator which topics the group has subscribed to. */
export class GroupTopics {
  readonly #host: ShareHost;

  constructor(host: ShareHost) {
    this.#host = host;
  }

  /** `done` receives undefined if the coordinator is not available. A coordinator of an older version names no topic. */
  find(groupId: string, done: (topics: readonly TopicId[] | undefined) => void): void {
    const { nodeId, groups, image, transport, clock, timers } = this.#host;
    if (!groups.exist()) return done([]);
    const coordinator = groups.coordinatorOf(groupId);
    if (coordinator === nodeId) return groups.topicsOf(groupId, done);
    const address = peerAddress(image.brokers.get(coordinator));
    if (address === undefined) return done(undefined);
    const options = { timeoutMs: CALL_TIMEOUT_MS, clock, timers };
    call(transport, address, methods.Shares.Topics, { groupId }, options, (error, response) => {
      if (error?.kind === 'unimplemented') done([]);
      else done(response?.error === Errors.NONE ? (response.topicIds as TopicId[]) : undefined);
    });
  }

  /** Serves the calls of other brokers. */
  readonly accept: StreamAcceptor = serveUnary(methods.Shares.Topics, ({ groupId }, _peer, reply) =>
    this.#host.groups.topicsOf(groupId, (topicIds) =>
      reply({ error: topicIds ? Errors.NONE : Errors.COORDINATOR_NOT_AVAILABLE, topicIds: topicIds ?? [] }),
    ),
  );
}
