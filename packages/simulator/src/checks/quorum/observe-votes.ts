import { type LeaderEpoch, type MessageStream, type NodeId, type Transport, uuidFromBytes } from '@moldau/core';
import type { Voter } from '@moldau/raft';
import { methods } from '@moldau/rpc';

/** Receives the Vote requests of a candidate and the votes that it is granted. */
export interface Election {
  requestsVotes(epoch: LeaderEpoch): void;
  preVoted(voter: NodeId, epoch: LeaderEpoch): void;
  voted(voter: Voter, epoch: LeaderEpoch): void;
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
          if (voteRequest !== undefined && response.decode(bytes).granted) reportGrant(voteRequest, election);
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

interface GrantedRequest {
  readonly epoch: number;
  readonly preVote: boolean;
  readonly voterId: number;
  readonly voterDirectoryId?: Uint8Array;
}

function reportGrant({ epoch, preVote, voterId, voterDirectoryId }: GrantedRequest, election: Election): void {
  const id = voterId as NodeId;
  const directoryId = voterDirectoryId?.length ? uuidFromBytes(voterDirectoryId) : undefined;
  if (preVote) election.preVoted(id, epoch as LeaderEpoch);
  else election.voted({ id, directoryId }, epoch as LeaderEpoch);
}
