import { type TopicId, ZERO_UUID } from '@moldau/core';
import type { RequestInputOf } from '@moldau/kafka-protocol';
import { newest, type RequestBuilder, scenario, since } from '../scenario.ts';

type NewTopic = RequestInputOf<'createTopics'>['topics'][number];

const UNKNOWN_ID = 'AAAAAAAAAAAAAAAAAAAB_w' as TopicId;
const TIMEOUT_MS = 20_000;
const NODE = 1;

let made = 0;

function create(
  more: Partial<NewTopic> | ((topic: string) => Partial<NewTopic>) = {},
  times = 1,
): RequestBuilder<'createTopics'> {
  const suffix = made++;
  return ({ version, topic }) => {
    const usual = { numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] };
    const newTopic = {
      name: `made-${version}-${suffix}`,
      ...usual,
      ...(typeof more === 'function' ? more(topic) : more),
    };
    return { topics: Array.from({ length: times }, () => newTopic), timeoutMs: TIMEOUT_MS, validateOnly: false };
  };
}

function validate(more: Partial<NewTopic> = {}): RequestBuilder<'createTopics'> {
  const build = create(more);
  return (fixture) => ({ ...build(fixture), validateOnly: true });
}

const config = (name: string, value: string | null) => create({ configs: [{ name, value }] });
const placed = (...assignments: readonly (readonly [number, readonly number[]])[]) =>
  create({
    numPartitions: -1,
    replicationFactor: -1,
    assignments: assignments.map(([partitionIndex, brokerIds]) => ({ partitionIndex, brokerIds })),
  });

export const createTopics = scenario('createTopics', {
  'one partition': create(),
  'three partitions': create({ numPartitions: 3 }),
  'only validated': validate(),
  'only validated, and wrong': validate({ replicationFactor: 9 }),
  'the usual partitions': since(4, create({ numPartitions: -1 })),
  'the usual replication': since(4, create({ replicationFactor: -1 })),
  'no partitions': create({ numPartitions: 0 }),
  'minus two partitions': create({ numPartitions: -2 }),
  'no replicas': create({ replicationFactor: 0 }),
  'more replicas than brokers': create({ replicationFactor: 2 }),
  'a topic that is there': create((topic) => ({ name: topic })),
  'an empty name': create({ name: '' }),
  'a dot': create({ name: '.' }),
  'a slash': create({ name: 'a/b' }),
  'a name of 250 letters': create({ name: 'x'.repeat(250) }),
  'a name that collides with another in metrics': create((topic) => ({ name: topic.replace('-', '.') })),
  'the same but for the dot': create((topic) => ({ name: topic.replace('-', '_') })),
  'the same name twice': create({}, 2),
  'no topics': create({}, 0),
  'a setting': config('retention.ms', '1000'),
  'an unknown setting': config('no.such.setting', '1'),
  'a setting that is no number': config('retention.ms', 'long'),
  'a setting out of its range': config('min.insync.replicas', '0'),
  'a setting without a value': config('retention.ms', null),
  'an empty list as a setting': config('cleanup.policy', ''),
  'placed by hand': placed([0, [NODE]], [1, [NODE]]),
  'placed with a gap': placed([0, [NODE]], [2, [NODE]]),
  'placed on an unknown broker': placed([0, [99]]),
  'placed twice on one broker': placed([0, [NODE, NODE]]),
  'placed nowhere': placed([0, []]),
  'placed and counted': create({ numPartitions: 1, assignments: [{ partitionIndex: 0, brokerIds: [NODE] }] }),
});

function remove(...topics: readonly { name?: string | null; topicId?: TopicId }[]): RequestInputOf<'deleteTopics'> {
  return {
    timeoutMs: TIMEOUT_MS,
    topics: topics.map(({ name = null, topicId = ZERO_UUID }) => ({ name, topicId })),
    topicNames: topics.map(({ name }) => name ?? ''),
  };
}

const named =
  (...names: readonly string[]): RequestBuilder<'deleteTopics'> =>
  () =>
    remove(...names.map((name) => ({ name })));

export const deleteTopics = scenario('deleteTopics', {
  'no topics': named(),
  'an unknown topic': named('unknown'),
  'two unknown topics': newest(named('unknown', 'another')),
  'the same unknown topic twice': named('unknown', 'unknown'),
  'an empty name': named(''),
  'a dot': named('.'),
  'two dots': named('..'),
  'a space': named('a b'),
  'a slash': named('a/b'),
  'a star': named('*'),
  'a tab': named('a\tb'),
  'a line break': named('a\nb'),
  'a percent sign': named('%41'),
  'a dot and a dash': named('a.b-c'),
  'a comma': named('a,b'),
  'a zero byte': named('a\0b'),
  'a letter beyond ASCII': named('böse'),
  'a name of 250 letters': named('x'.repeat(250)),
  'a name of 249 letters': named('x'.repeat(249)),
  'the metadata log': named('__cluster_metadata'),
  'the topic in capitals': ({ topic }) => remove({ name: topic.toUpperCase() }),
  'an unknown id': since(6, () => remove({ topicId: UNKNOWN_ID })),
  'neither name nor id': since(6, () => remove({})),
  'name and id': since(6, ({ topic, topicId }) => remove({ name: topic, topicId })),
  'the topic by name and by id': since(6, ({ topic, topicId }) => remove({ name: topic }, { topicId })),
  'the topic twice': ({ topic }) => remove({ name: topic }, { name: topic }),
  'the topic and an unknown one': newest(({ topic }) => remove({ name: topic }, { name: 'unknown' })),
  'the topic again': ({ topic }) => remove({ name: topic }),
  'with no time': newest(({ topic }) => ({ ...remove({ name: topic }), timeoutMs: 0 })),
});
