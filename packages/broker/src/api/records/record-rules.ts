import type { ApiName, RequestOf } from '@moldau/kafka-protocol';
import {
  type AccessRule,
  type AccessRules,
  type AuthorizationContext,
  authorizeTopic,
  inOrder,
  perItem,
  perRequest,
  respondWith,
  unlessOnCluster,
} from '@moldau/metadata';
import { HEADER_BYTES, isTransactional } from '@moldau/records';
import { AclResource, type Denial, Operation } from '@moldau/security';
import { authorizeRead, deniedRead, mayRead } from './fetch-authorization.ts';

const { READ, WRITE, DELETE, DESCRIBE, CLUSTER_ACTION } = Operation;

type ProducedTopic = RequestOf<'produce'>['topicData'][number];

const produce = inOrder<'produce'>(
  perRequest('produce', authorizeTransaction, (denial, { topicData }) => ({
    responses: topicData.map((topic) => deniedProduce(topic, denial)),
  })),
  perItem('produce', 'topicData', 'responses', (topic, auth) => {
    const denial = authorizeTopic(auth, WRITE, topic.name, topic.topicId);
    return denial && deniedProduce(topic, denial);
  }),
);

/**
 * The Fetch handler authorizes each topic itself, before and after it reads: a fetch session contains topics that the
 * request does not name, and a permission can be revoked while a fetch waits. This rule only rejects a full fetch in
 * which every topic is denied, so that it cannot open a session.
 */
const fetch: AccessRule<'fetch'> = (request, auth) => {
  const { topics, sessionEpoch } = request;
  if (sessionEpoch > 0 || topics.length === 0) return undefined;
  for (const { topic: name, topicId } of topics) if (mayRead(request, { name, topicId }, auth)) return undefined;
  const responses = topics.map(({ topic, topicId, partitions }) => {
    const { errorCode } = authorizeRead(request, { name: topic, topicId }, auth)!;
    return { topic, topicId, partitions: partitions.map(({ partition }) => deniedRead(partition, errorCode)) };
  });
  return respondWith('fetch', { responses });
};

export const recordRules = {
  produce,
  fetch,
  listOffsets: perItem('listOffsets', 'topics', 'topics', ({ name, partitions }, auth) => {
    const denial = authorizeTopic(auth, DESCRIBE, name);
    return denial && { name, partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, ...denial })) };
  }),
  offsetForLeaderEpoch: unlessOnCluster(
    CLUSTER_ACTION,
    perItem('offsetForLeaderEpoch', 'topics', 'topics', ({ topic, partitions }, auth) => {
      const denial = authorizeTopic(auth, DESCRIBE, topic);
      return denial && { topic, partitions: partitions.map(({ partition }) => ({ partition, ...denial })) };
    }),
  ),
  deleteRecords: perItem('deleteRecords', 'topics', 'topics', ({ name, partitions }, auth) => {
    const denial = authorizeTopic(auth, DELETE, name);
    if (denial === undefined) return undefined;
    return {
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, lowWatermark: -1, ...denial })),
    };
  }),
  describeProducers: perItem('describeProducers', 'topics', 'topics', ({ name, partitionIndexes }, auth) => {
    const denial = authorizeTopic(auth, READ, name);
    if (denial === undefined) return undefined;
    const partitions = partitionIndexes.map((partitionIndex) => ({ partitionIndex, ...denial, activeProducers: [] }));
    return { name, partitions };
  }),
} satisfies Partial<AccessRules<ApiName>>;

/**
 * Requires Write on the transactional id if the request has transactional records. Without an id, the Produce handler
 * rejects such records.
 */
function authorizeTransaction(
  { transactionalId, topicData }: RequestOf<'produce'>,
  { authorizer }: AuthorizationContext,
): Denial | undefined {
  if (transactionalId === null || !topicData.some(hasTransactionalRecords)) return undefined;
  return authorizer.authorize(WRITE, AclResource.TRANSACTIONAL_ID, transactionalId);
}

function hasTransactionalRecords({ partitionData }: ProducedTopic): boolean {
  for (const { records } of partitionData)
    if (records !== null && records.length >= HEADER_BYTES && isTransactional(records)) return true;
  return false;
}

function deniedProduce({ name, topicId, partitionData }: ProducedTopic, denial: Denial) {
  return {
    name,
    topicId,
    partitionResponses: partitionData.map(({ index }) => ({ index, baseOffset: -1, ...denial })),
  };
}
