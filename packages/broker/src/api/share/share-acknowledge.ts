import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { LeaderHints } from '../records/leader-hints.ts';
import { applyAcknowledgements, requestedPartitions } from './apply-acknowledgements.ts';
import {
  currentLeaderOf,
  failedShareResponse,
  groupedByTopic,
  isNotLeader,
  partitionErrorCode,
  shareResponseHead,
} from './share-responses.ts';
import { CLOSE_EPOCH, type ShareSessionEpochs } from './share-session-epochs.ts';

/** Acknowledges records of a share group, and responds when that is committed (Q2). */
export function shareAcknowledge(broker: ApiBroker, sessions: ShareSessionEpochs): ApiHandler<'shareAcknowledge'> {
  return apiHandler('shareAcknowledge', (request, context, reply) => {
    const turn = sessions.continue(request, context);
    if ('errorCode' in turn) return reply(failedShareResponse(turn));
    const partitions = requestedPartitions(request);
    applyAcknowledgements(turn.session, partitions, request, context, () => {
      const leaders = new LeaderHints(broker, context, 0);
      const responses = groupedByTopic(partitions, (entry) => ({
        partitionIndex: entry.partition,
        errorCode: partitionErrorCode(entry.error),
        errorMessage: entry.error?.errorMessage ?? null,
        currentLeader: currentLeaderOf(leaders, entry, isNotLeader(entry.error)),
      }));
      reply({ ...shareResponseHead(broker, turn.session, leaders), responses });
    });
    if (request.shareSessionEpoch === CLOSE_EPOCH) turn.close();
  });
}
