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
import { demandRead, mayRead, refusedRead } from './fetch-rights.ts';

const { READ, WRITE, DELETE, DESCRIBE, CLUSTER_ACTION } = Operation;

type ProducedTopic = RequestOf<'produce'>['topicData'][number];

const produce = inOrder<'produce'>(
  perRequest('produce', demandTransaction, (denial, { topicData }) => ({
    responses: topicData.map((topic) => refusedProduce(topic, denial)),
  })),
  perItem('produce', 'topicData', 'responses', (topic, hearing) => {
    const denial = authorizeTopic(hearing, WRITE, topic.name, topic.topicId);
    return denial && refusedProduce(topic, denial);
  }),
);

/**
 * A session holds topics that the request does not name, and a right can go while a fetch waits. So the handler judges each
 * topic, before and after it reads. A request that may read nothing does not get so far, and opens no session.
 */
const fetch: AccessRule<'fetch'> = (request, hearing) => {
  const { topics, sessionEpoch } = request;
  if (sessionEpoch > 0 || topics.length === 0) return undefined;
  for (const { topic: name, topicId } of topics) if (mayRead(request, { name, topicId }, hearing)) return undefined;
  const responses = topics.map(({ topic, topicId, partitions }) => {
    const { errorCode } = demandRead(request, { name: topic, topicId }, hearing)!;
    return { topic, topicId, partitions: partitions.map(({ partition }) => refusedRead(partition, errorCode)) };
  });
  return respondWith('fetch', { responses });
};

export const recordRules = {
  produce,
  fetch,
  listOffsets: perItem('listOffsets', 'topics', 'topics', ({ name, partitions }, hearing) => {
    const denial = authorizeTopic(hearing, DESCRIBE, name);
    return denial && { name, partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, ...denial })) };
  }),
  offsetForLeaderEpoch: unlessOnCluster(
    CLUSTER_ACTION,
    perItem('offsetForLeaderEpoch', 'topics', 'topics', ({ topic, partitions }, hearing) => {
      const denial = authorizeTopic(hearing, DESCRIBE, topic);
      return denial && { topic, partitions: partitions.map(({ partition }) => ({ partition, ...denial })) };
    }),
  ),
  deleteRecords: perItem('deleteRecords', 'topics', 'topics', ({ name, partitions }, hearing) => {
    const denial = authorizeTopic(hearing, DELETE, name);
    if (denial === undefined) return undefined;
    return {
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, lowWatermark: -1, ...denial })),
    };
  }),
  describeProducers: perItem('describeProducers', 'topics', 'topics', ({ name, partitionIndexes }, hearing) => {
    const denial = authorizeTopic(hearing, READ, name);
    if (denial === undefined) return undefined;
    const partitions = partitionIndexes.map((partitionIndex) => ({ partitionIndex, ...denial, activeProducers: [] }));
    return { name, partitions };
  }),
} satisfies Partial<AccessRules<ApiName>>;

/** Transactional records without an id are refused by the handler. */
function demandTransaction(
  { transactionalId, topicData }: RequestOf<'produce'>,
  { judge }: AuthorizationContext,
): Denial | undefined {
  if (transactionalId === null || !topicData.some(hasTransactionalRecords)) return undefined;
  return judge.demand(WRITE, AclResource.TRANSACTIONAL_ID, transactionalId);
}

function hasTransactionalRecords({ partitionData }: ProducedTopic): boolean {
  for (const { records } of partitionData)
    if (records !== null && records.length >= HEADER_BYTES && isTransactional(records)) return true;
  return false;
}

function refusedProduce({ name, topicId, partitionData }: ProducedTopic, denial: Denial) {
  return {
    name,
    topicId,
    partitionResponses: partitionData.map(({ index }) => ({ index, baseOffset: -1, ...denial })),
  };
}
