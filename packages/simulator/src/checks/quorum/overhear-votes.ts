import type { LeaderEpoch, MessageStream, NodeId, Transport } from '@moldau/core';
import { methods } from '@moldau/rpc';

/** Hears what a candidate asks and is answered. */
export interface Election {
  stands(epoch: LeaderEpoch): void;
  promised(voter: NodeId, epoch: LeaderEpoch): void;
  voted(voter: NodeId, epoch: LeaderEpoch): void;
}

/** The transport of a candidate. */
export function overhearVotes(transport: Transport, election: Election): Transport {
  const { path } = methods.Quorum.Vote;
  return {
    open(address, method, traffic) {
      const stream = transport.open(address, method, traffic);
      return method === path ? overhear(stream, election) : stream;
    },
  };
}

function overhear(stream: MessageStream, election: Election): MessageStream {
  const { request, response } = methods.Quorum.Vote;
  let asked: ReturnType<typeof request.decode> | undefined;
  return {
    send(bytes) {
      asked = request.decode(bytes);
      if (!asked.preVote) election.stands(asked.epoch as LeaderEpoch);
      return stream.send(bytes);
    },
    receive(handler) {
      stream.receive({
        message(bytes) {
          if (asked !== undefined && response.decode(bytes).granted)
            election[asked.preVote ? 'promised' : 'voted'](asked.voterId as NodeId, asked.epoch as LeaderEpoch);
          handler.message(bytes);
        },
        ended: () => handler.ended?.(),
        drained: () => handler.drained?.(),
        closed: (end) => handler.closed(end),
      });
    },
    end: () => stream.end(),
    cancel: () => stream.cancel(),
    pause: () => stream.pause(),
    resume: () => stream.resume(),
  };
}
