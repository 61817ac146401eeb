import type { ControllerHost } from '@moldau/controller';
import { Errors, type StreamAcceptor, uuidFromBytes } from '@moldau/core';
import type { QuorumReplica } from '@moldau/raft';
import { messages, serveUnary } from '@moldau/rpc';
import type { HistoryGuard } from '../recovery/history-guard.ts';
import { announcementIn } from './node-announcement.ts';
import type { NodeVersions } from './node-versions.ts';
import { quorumMethod, quorumRequests, requestFromWire, responseToWire } from './quorum-methods.ts';

/** The service `moldau.peer.v1.Quorum` of a node. */
export function quorumService(
  quorum: QuorumReplica,
  versions: NodeVersions,
  controller: Pick<ControllerHost, 'nodeAnnounced'> | undefined,
  history: Pick<HistoryGuard, 'excludes'>,
): [path: string, acceptor: StreamAcceptor][] {
  return quorumRequests.map((type) => {
    const method = quorumMethod(type);
    const acceptor = serveUnary(method, (message, _peer, reply) => {
      const announcement = type === 'fetch' ? announcementIn(message) : undefined;
      const incarnationId =
        announcement?.incarnationId ?? (message.incarnationId && uuidFromBytes(message.incarnationId));
      const request = requestFromWire(type, { ...message, incarnationId });
      // A lost machine may have the id of its replacement, and a copy that of its original. Neither describes that node.
      const isChecked = type === 'fetch' && !history.excludes(message.quorumId) && !quorum.mayBeDuplicate(request);
      if (isChecked && !versions.admits(message.replicaId, message)) return reply(rejectedFetch(quorum));
      quorum.handle(request, (response) => reply(responseToWire(response)));
      if (isChecked && announcement !== undefined) controller?.nodeAnnounced(announcement);
    });
    return [method.path, acceptor];
  });
}

/**
 * Rejects the metadata fetch of a node that is too old. The response still names the leader, so that the broker tries
 * to register there and logs why that fails.
 */
function rejectedFetch(quorum: QuorumReplica): messages.peer.QuorumFetchResponse {
  const { epoch, leader: leaderId } = quorum.status();
  return messages.peer.QuorumFetchResponse.create({ error: Errors.UNSUPPORTED_VERSION, epoch, leaderId });
}
