// Sends requests that have the form of their newest version to a broker of any version, and lists the results in
// request order, as `KafkaCalls` promises.
import { Errors, partitionName, type Uuid, ZERO_UUID } from '@moldau/core';
import type { KafkaConnection, RequestOptions } from '@moldau/kafka-client';
import type { ApiName, RequestInputOf, ResponseOf } from '@moldau/kafka-protocol';
import { distinctRounds } from './distinct-rounds.ts';
import { marked, needsMark } from './epoch-marks.ts';
import { hasTopicIds, isConclusive, type KnownTopics, omitted, readMetadata } from './known-topics.ts';

export interface Sender {
  readonly connection: KafkaConnection;
  readonly topics: KnownTopics;
  send<Name extends ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    options?: RequestOptions,
  ): Promise<ResponseOf<Name>>;
}

type Adapter<Name extends ApiName> = (sender: Sender, request: RequestInputOf<Name>) => Promise<ResponseOf<Name>>;

interface NamedTopic {
  readonly name?: string | undefined;
  readonly topicId?: string | undefined;
}

interface CommittedTopic extends NamedTopic {
  readonly partitions: RequestInputOf<'offsetCommit'>['topics'][number]['partitions'];
}

export const requestAdapters: { readonly [Name in ApiName]?: Adapter<Name> } = {
  // Version 5 makes the broker compare its node id with one that this client does not know.
  apiVersions: ({ send }, request) => send('apiVersions', request, { maxVersion: 4 }),

  deleteTopics: ({ connection, send }, request) => {
    if (versionOf(connection, 'deleteTopics') >= 6) return send('deleteTopics', request);
    return send('deleteTopics', { ...request, topics: [], topicNames: request.topics!.map(({ name }) => name!) });
  },

  async describeConfigs({ connection, send }, request) {
    const keyOf = (resource: { resourceType: number; resourceName: string }) =>
      `${resource.resourceType} ${resource.resourceName}`;
    const response = await send('describeConfigs', request);
    const found = new Map(response.results.map((result) => [keyOf(result), result]));
    const results = request.resources.map((each) => found.get(keyOf(each)) ?? omitted(connection, each.resourceName));
    return { ...response, results };
  },

  async findCoordinator({ connection, send }, { keyType = 0, coordinatorKeys: keys = [] }) {
    const responses =
      versionOf(connection, 'findCoordinator') >= 4
        ? [await send('findCoordinator', { keyType, coordinatorKeys: keys })]
        : await Promise.all(
            keys.map(async (key) => {
              const response = await send('findCoordinator', { keyType, key });
              return { ...response, coordinators: [{ ...response, key }] };
            }),
          );
    const found = new Map(responses.flatMap(({ coordinators }) => coordinators).map((each) => [each.key, each]));
    return { ...responses[0]!, coordinators: keys.map((key) => found.get(key) ?? omitted(connection, key)) };
  },

  listGroups,
  listOffsets: listOffsetsTogether,
  offsetFetch,

  offsetCommit(sender, request) {
    // Only versions up to 4 have a retention time. A member needs a later one, for its epoch and its instance id.
    const keepsRetention = (request.retentionTimeMs ?? -1) > 0 && !request.memberId;
    const maxVersion = keepsRetention ? 4 : maxVersionFor(request.topics, 10);
    const groupInstanceId = request.memberId ? (request.groupInstanceId ?? null) : null;
    const hasIds = Math.min(versionOf(sender.connection, 'offsetCommit'), maxVersion) >= 10;
    return commit(sender.connection, request.topics, hasIds, (topics) =>
      sender.send('offsetCommit', { ...request, groupInstanceId, topics }, { maxVersion }),
    );
  },

  txnOffsetCommit({ connection, send }, request) {
    const maxVersion = maxVersionFor(request.topics, 6);
    const hasIds = Math.min(versionOf(connection, 'txnOffsetCommit'), maxVersion) >= 6;
    return commit(connection, request.topics, hasIds, (topics) =>
      send('txnOffsetCommit', { ...request, topics }, { maxVersion }),
    );
  },
};

function versionOf(connection: KafkaConnection, name: ApiName): number {
  return connection.versionOf(name) ?? 0;
}

function hasId({ topicId = ZERO_UUID }: NamedTopic): boolean {
  return topicId !== ZERO_UUID;
}

/** The versions from `idsFrom` have no topic names, so they need the id of every topic. */
function maxVersionFor(topics: readonly NamedTopic[] | null, idsFrom: number): number {
  return topics?.every(hasId) ? Number.POSITIVE_INFINITY : idsFrom - 1;
}

/** Joins the entries of each topic. */
function joined<Topic extends NamedTopic, Key extends keyof Topic>(topics: readonly Topic[], list: Key): Topic[] {
  const groups = Map.groupBy(topics, ({ name, topicId }) => `${topicId}${name}`).values();
  return Array.from(groups, (same) => ({ ...same[0]!, [list]: same.flatMap((topic) => topic[list]) }));
}

/** Returns a function that finds a partition's result, whether the response has topic names or ids. */
function resultsIn<Result extends { readonly partitionIndex: number }>(
  topics: readonly (NamedTopic & { readonly partitions: readonly Result[] })[],
): (topic: NamedTopic, partition: number) => Result | undefined {
  const results = new Map<string, Result>();
  for (const topic of topics)
    for (const result of topic.partitions)
      results.set(`${topic.name ? `name ${topic.name}` : `id ${topic.topicId}`} ${result.partitionIndex}`, result);
  return ({ name, topicId }, partition) =>
    results.get(`name ${name} ${partition}`) ?? results.get(`id ${topicId} ${partition}`);
}

/**
 * A version with topic names would store the offset of a deleted topic for its successor, whose first records the group
 * would then skip. So the ids are first compared with the coordinator's.
 */
async function commit<Topic extends CommittedTopic>(
  connection: KafkaConnection,
  requested: readonly Topic[],
  hasIds: boolean,
  send: (topics: Topic[]) => Promise<ResponseOf<'offsetCommit'>>,
): Promise<ResponseOf<'offsetCommit'>> {
  const all = joined(requested, 'partitions');
  const checked = hasIds ? [] : all.filter(hasId).map(({ name }) => name!);
  const current = checked.length > 0 ? (await readMetadata(connection, checked)).topics : [];
  const ids = new Map(current.filter(isConclusive).map(({ name, topicId }) => [name, topicId]));
  const existing = all.filter((topic) => !hasId(topic) || (ids.get(topic.name!) ?? topic.topicId) === topic.topicId);
  const response = existing.length > 0 ? await sendMarked(existing, send) : { throttleTimeMs: 0, topics: [] };
  const resultOf = resultsIn(response.topics);
  const sent = new Set(existing);
  const errorOf = (topic: Topic, partition: number) => {
    if (!sent.has(topic)) return Errors.UNKNOWN_TOPIC_ID;
    const { errorCode } = resultOf(topic, partition) ?? omitted(connection, `${topic.name}-${partition}`);
    return errorCode === Errors.UNKNOWN_TOPIC_OR_PARTITION && hasId(topic) ? Errors.UNKNOWN_TOPIC_ID : errorCode;
  };
  const topics = all.map((topic) => ({
    name: topic.name!,
    topicId: topic.topicId as Uuid,
    partitions: topic.partitions.map(({ partitionIndex }) => {
      return { partitionIndex, errorCode: errorOf(topic, partitionIndex) };
    }),
  }));
  return { ...response, topics };
}

/** The marks are left out if the broker's `offset.metadata.max.bytes` has no room for them. */
async function sendMarked<Topic extends CommittedTopic>(
  topics: Topic[],
  send: (topics: Topic[]) => Promise<ResponseOf<'offsetCommit'>>,
): Promise<ResponseOf<'offsetCommit'>> {
  const response = await send(topics.map((topic) => ({ ...topic, partitions: topic.partitions.map(marked) })));
  const isTooLarge = response.topics.some(({ partitions }) =>
    partitions.some(({ errorCode }) => errorCode === Errors.OFFSET_METADATA_TOO_LARGE),
  );
  return isTooLarge && topics.some(({ partitions }) => partitions.some(needsMark)) ? await send(topics) : response;
}

async function offsetFetch(
  { connection, send }: Sender,
  { groups: requested = [], requireStable = false }: RequestInputOf<'offsetFetch'>,
): Promise<ResponseOf<'offsetFetch'>> {
  const version = versionOf(connection, 'offsetFetch');
  const groups = requested.map((group) => ({
    ...group,
    topics: group.topics && joined(group.topics, 'partitionIndexes'),
  }));
  const maxVersion = groups.reduce((max, { topics }) => Math.min(max, maxVersionFor(topics, 10)), version);
  const responses =
    version >= 8
      ? [await send('offsetFetch', { groups, requireStable }, { maxVersion })]
      : await Promise.all(
          groups.map(async ({ groupId, topics }) => {
            const named = topics?.map(({ name, partitionIndexes }) => ({ name: name!, partitionIndexes })) ?? null;
            const request = { groupId, topics: named, requireStable: requireStable && version >= 7 };
            const response = await send('offsetFetch', request);
            const found = response.topics.map((topic) => ({ ...topic, topicId: ZERO_UUID }));
            return { ...response, groups: [{ groupId, errorCode: response.errorCode, topics: found }] };
          }),
        );
  const found = new Map(responses.flatMap((response) => response.groups).map((group) => [group.groupId, group]));
  const hasEpochs = hasTopicIds(connection);
  const results = groups.map(({ groupId, topics }) => {
    const group = found.get(groupId) ?? omitted(connection, `group ${groupId}`);
    if (topics === null || group.errorCode !== Errors.NONE) return group;
    // A partition without a result must not count as one without an offset, where a consumer would skip records.
    const resultOf = resultsIn(group.topics);
    const partitionsOf = (topic: (typeof topics)[number]) =>
      topic.partitionIndexes.map((partition) => {
        const result = resultOf(topic, partition) ?? omitted(connection, `${topic.name}-${partition}`);
        return hasEpochs ? result : { ...result, committedLeaderEpoch: -1 };
      });
    const named = topics.map((topic) => ({ name: topic.name!, topicId: ZERO_UUID, partitions: partitionsOf(topic) }));
    return { ...group, topics: named };
  });
  return { ...responses[0]!, groups: results };
}

/** Before version 4 a list has no states, so DescribeGroups supplies them. Before version 5 all groups are classic. */
async function listGroups(
  { connection, send }: Sender,
  { statesFilter = [], typesFilter = [] }: RequestInputOf<'listGroups'>,
): Promise<ResponseOf<'listGroups'>> {
  const version = versionOf(connection, 'listGroups');
  if (version >= 5) {
    const response = await send('listGroups', { statesFilter, typesFilter });
    return {
      ...response,
      groups: response.groups.map((each) => ({ ...each, groupType: each.groupType.toLowerCase() })),
    };
  }
  const response = await send('listGroups', {});
  const names = version >= 4 ? [] : response.groups.map(({ groupId }) => groupId);
  const described = names.length > 0 ? (await send('describeGroups', { groups: names })).groups : [];
  const states = new Map(described.map(({ groupId, groupState }) => [groupId, groupState]));
  const passes = (filter: readonly string[], value: string) =>
    filter.length === 0 || filter.some((wanted) => wanted.toLowerCase() === value.toLowerCase());
  const groups = response.groups
    .map((each) => ({ ...each, groupType: 'classic', groupState: states.get(each.groupId) ?? each.groupState }))
    .filter(({ groupType, groupState }) => passes(typesFilter, groupType) && passes(statesFilter, groupState));
  return { ...response, groups };
}

interface OffsetLookups {
  readonly isolationLevel: number | undefined;
  readonly topics: RequestInputOf<'listOffsets'>['topics'][number][];
  readonly response: Promise<ResponseOf<'listOffsets'>>;
}

/** The lookups of each connection that are not sent yet. */
const unsentLookups = new WeakMap<KafkaConnection, OffsetLookups>();

/** A consumer looks up each partition by itself. Lookups that are made at once share a request, and its round trip. */
async function listOffsetsTogether(
  sender: Sender,
  request: RequestInputOf<'listOffsets'>,
): Promise<ResponseOf<'listOffsets'>> {
  const { connection } = sender;
  let lookups = unsentLookups.get(connection);
  if (lookups === undefined || lookups.isolationLevel !== request.isolationLevel) {
    const topics: OffsetLookups['topics'] = [];
    const response = Promise.resolve().then(() => {
      unsentLookups.delete(connection);
      return listOffsets(sender, { ...request, topics });
    });
    lookups = { isolationLevel: request.isolationLevel, topics, response };
    unsentLookups.set(connection, lookups);
  }
  const start = lookups.topics.length;
  for (const { name, partitions } of request.topics)
    for (const query of partitions) lookups.topics.push({ name, partitions: [query] });
  const end = lookups.topics.length;
  return { throttleTimeMs: 0, topics: (await lookups.response).topics.slice(start, end) };
}

/** It names the newest known leader epochs, so that a deposed leader does not respond if the client knows better. */
async function listOffsets(
  { connection, topics: known }: Sender,
  request: RequestInputOf<'listOffsets'>,
): Promise<ResponseOf<'listOffsets'>> {
  const queries = request.topics.flatMap(({ name, partitions }) =>
    partitions.map((query) => ({
      name,
      partitions: [{ ...query, currentLeaderEpoch: known.leaderEpochOf(name, query.partitionIndex) }],
    })),
  );
  type Query = (typeof queries)[number];
  const keyOf = ({ name, partitions }: Query) =>
    partitionName({ topic: name, partition: partitions[0]!.partitionIndex });
  const results = new Map<Query, ResponseOf<'listOffsets'>['topics'][number]>();
  for (const round of distinctRounds(queries, keyOf)) {
    // Version 10 would wait for remote storage only as long as `timeoutMs`, and earlier ones use the broker's limit.
    const topics = joined(round, 'partitions');
    const response = await connection.request('listOffsets', { ...request, topics }, { maxVersion: 9 });
    const resultOf = resultsIn(response.topics);
    for (const query of round) {
      const result = resultOf(query, query.partitions[0]!.partitionIndex) ?? omitted(connection, keyOf(query));
      results.set(query, { name: query.name, partitions: [result] });
    }
  }
  return { throttleTimeMs: 0, topics: queries.map((query) => results.get(query)!) };
}
