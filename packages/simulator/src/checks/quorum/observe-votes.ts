import type { LeaderEpoch, MessageStream, NodeId, Transport } from '@moldau/core';
import { methods } from '@moldau/rpc';

/** Receives the Vote requests of a candidate and the votes that it is granted. */
export interface Election {
  requestsVotes(epoch: LeaderEpoch): void;
  preVoted(voter: NodeId, epoch: LeaderEpoch): void;
  voted(voter: NodeId, epoch: LeaderEpoch): void;
}

/** Wraps the transport of a candidate, and reports its Vote requests and responses to `election`. */
export function observeVoteRequests(transport: Transport, election: Election): Transport {
  const { path } = methods.Quorum.Vote;
  return {
    open(address, method, traffic) {
      const stream = transport.open(address, method, traffic);
      return method === path ? observeVotes(stream, election) : stream;
    },
  };
}

function observeVotes(stream: MessageStream, election: Election): MessageStream {
  const { request, response } = methods.Quorum.Vote;
  let voteRequest: ReturnType<typeof request.decode> | undefined;
  return {
    send(bytes) {
      voteRequest = request.decode(bytes);
      if (!voteRequest.preVote) election.requestsVotes(voteRequest.epoch as LeaderEpoch);
      return stream.send(bytes);
    },
    receive(handler) {
      stream.receive({
        message(bytes) {
          if (voteRequest !== undefined && response.decode(bytes).granted)
            election[voteRequest.preVote ? 'preVoted' : 'voted'](
              voteRequest.voterId as NodeId,
              voteRequest.epoch as LeaderEpoch,
            );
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
