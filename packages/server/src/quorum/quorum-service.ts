import type { ControllerHost } from '@moldau/controller';
import { Errors, type StreamAcceptor } from '@moldau/core';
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
      // A lost machine may have the id of its replacement. Its version must not be taken for that node's.
      const isChecked = type === 'fetch' && !history.excludes(message.quorumId);
      if (isChecked && !versions.admits(message.replicaId, message)) return reply(rejectedFetch(quorum));
      quorum.handle(requestFromWire(type, message), (response) => reply(responseToWire(response)));
      const announcement = type === 'fetch' ? announcementIn(message) : undefined;
      if (announcement !== undefined) controller?.nodeAnnounced(announcement);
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
