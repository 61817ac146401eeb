import { type ErrorCode, Errors, type LeaderEpoch, NO_OFFSET, type NodeId, type Offset } from '@moldau/core';
import type { RaftRequest, RaftResponse, ResponseTo } from './messages.ts';
import type { RaftLogView } from './raft-log.ts';

interface QuorumView {
  readonly epoch: LeaderEpoch;
  readonly leader: NodeId;
  readonly highWatermark: Offset;
  readonly log: RaftLogView;
  readonly hasCaughtUp: boolean;
  readonly responseFields: Pick<RaftResponse, 'quorumId' | 'leaderAddress'>;
}

/** A response with an error, or an empty success. Every response carries the sender's epoch and leader. */
export function baseResponse<Request extends RaftRequest>(
  quorum: QuorumView,
  request: Request,
  error: ErrorCode = Errors.NONE,
): ResponseTo<Request> {
  const { epoch, leader: leaderId, responseFields } = quorum;
  return { ...shape(quorum, request), error, epoch, leaderId, ...responseFields } as ResponseTo<Request>;
}

type Shape<Response> = Response extends RaftResponse ? Omit<Response, 'error' | 'epoch' | 'leaderId'> : never;

const NO_BYTES = Buffer.alloc(0);

function shape({ highWatermark, log, hasCaughtUp }: QuorumView, request: RaftRequest): Shape<RaftResponse> {
  switch (request.type) {
    case 'vote':
      return { type: 'vote', granted: false, provisional: !hasCaughtUp };
    case 'beginQuorumEpoch':
    case 'endQuorumEpoch':
      return { type: request.type };
    case 'fetch':
      return { type: 'fetch', highWatermark, logStartOffset: log.startOffset, records: NO_BYTES };
    case 'fetchSnapshot':
      return { type: 'fetchSnapshot', size: NO_OFFSET, position: request.position, bytes: NO_BYTES };
  }
}
