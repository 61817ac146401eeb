import type { ApiBroker } from '../api-broker.ts';
import { alterShareGroupOffsets, deleteShareGroupOffsets } from './change-share-group-offsets.ts';
import { describeShareGroupOffsets } from './describe-share-group-offsets.ts';
import { shareAcknowledge } from './share-acknowledge.ts';
import { shareFetch } from './share-fetch.ts';
import { shareGroupDescribe } from './share-group-describe.ts';
import { shareGroupHeartbeat } from './share-group-heartbeat.ts';
import { ShareSessionEpochs } from './share-session-epochs.ts';

/** The handlers of share groups. Kafka's APIs 83 to 87 are missing, because they only reach its share coordinator. */
export function shareHandlers(broker: ApiBroker) {
  const sessions = new ShareSessionEpochs(broker.shares);
  return [
    shareGroupHeartbeat(broker),
    shareGroupDescribe(broker),
    shareFetch(broker, sessions),
    shareAcknowledge(broker, sessions),
    describeShareGroupOffsets(broker),
    alterShareGroupOffsets(broker),
    deleteShareGroupOffsets(broker),
  ];
}
