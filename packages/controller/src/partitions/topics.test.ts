import { Errors, ZERO_UUID } from '@moldau/core';
import { ResourceType } from '@moldau/metadata';
import { describe, expect, test } from 'vitest';
import { ControllerHarness, ids } from '../testing/controller-harness.ts';

function threeBrokers(): ControllerHarness {
  const cluster = new ControllerHarness({ 'min.insync.replicas': 2, 'default.replication.factor': 3 });
  cluster.startAll(1, 2, 3);
  return cluster;
}

const alter = (cluster: ControllerHarness, name: string, value: string | null, configOperation = 0) =>
  cluster.call('incrementalAlterConfigs', {
    resources: [{ resourceType: ResourceType.TOPIC, resourceName: 'web', configs: [{ name, configOperation, value }] }],
    validateOnly: false,
  }).responses[0]!;

describe('topics', () => {
  test('60 partitions on 3 brokers: 20 leaders each, and the first replica leads', () => {
    const cluster = threeBrokers();
    cluster.create('web', { numPartitions: 60 });
    const { partitions } = cluster.image.topicNamed('web')!;
    expect([1, 2, 3].map((id) => partitions.filter(({ leader }) => leader === id).length)).toEqual([20, 20, 20]);
    expect(partitions.every(({ leader, replicas, isr }) => leader === replicas[0] && isr.length === 3)).toBe(true);
  });

  test('-1 means the default, and the response has the actual values', () => {
    const cluster = threeBrokers();
    const created = cluster.create('web', { numPartitions: -1, replicationFactor: -1 });
    expect(created).toMatchObject({ errorCode: Errors.NONE, numPartitions: 1, replicationFactor: 3 });
    expect(created.configs?.find(({ name }) => name === 'min.insync.replicas')?.value).toBe('2');
  });

  test('a collision in metric names does not name the other topic, which the client may not see', () => {
    const cluster = threeBrokers();
    cluster.create('pay.roll_2');
    const { errorCode, errorMessage } = cluster.create('pay_roll_2');
    expect([errorCode, errorMessage]).toEqual([Errors.INVALID_TOPIC_EXCEPTION, expect.stringContaining('collide')]);
    expect(errorMessage).not.toContain('pay.roll_2');
  });

  test('invalid topics are rejected individually, and the others are created', () => {
    const cluster = threeBrokers();
    cluster.create('web.log');
    const wanted = [
      ['web_log', {}, Errors.INVALID_TOPIC_EXCEPTION],
      ['web.log', {}, Errors.TOPIC_ALREADY_EXISTS],
      ['..', {}, Errors.INVALID_TOPIC_EXCEPTION],
      ['a b', {}, Errors.INVALID_TOPIC_EXCEPTION],
      ['__cluster_metadata', {}, Errors.INVALID_TOPIC_EXCEPTION],
      ['none', { numPartitions: 0 }, Errors.INVALID_PARTITIONS],
      ['endless', { numPartitions: 2 ** 31 - 1 }, Errors.POLICY_VIOLATION],
      ['many', { replicationFactor: 4 }, Errors.INVALID_REPLICATION_FACTOR],
      ['odd', { configs: [{ name: 'segment.bites', value: '1' }] }, Errors.INVALID_CONFIG],
      ['good', {}, Errors.NONE],
    ] as const;
    const plain = { numPartitions: 1, replicationFactor: 3, assignments: [], configs: [] };
    const topics = wanted.map(([name, options]) => ({ name, ...plain, ...options }));
    const response = cluster.call('createTopics', { topics, timeoutMs: 1_000, validateOnly: false });
    expect(response.topics.map(({ errorCode }) => errorCode)).toEqual(wanted.map(([, , error]) => error));
    expect([...cluster.image.topics.values()].map(({ name }) => name)).toEqual(['web.log', 'good']);
  });

  test('a manual assignment is used unchanged or rejected', () => {
    const cluster = threeBrokers();
    const assigned = (name: string, ...replicas: number[][]) => {
      const assignments = replicas.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds }));
      return cluster.create(name, { numPartitions: -1, replicationFactor: -1, assignments }).errorCode;
    };
    expect(assigned('web', [3, 1], [2, 3])).toBe(Errors.NONE);
    expect(cluster.partition('web', 0)).toMatchObject({ leader: 3, replicas: ids(3, 1) });
    expect(assigned('twice', [1, 1])).toBe(Errors.INVALID_REPLICA_ASSIGNMENT);
    expect(assigned('uneven', [1, 2], [1])).toBe(Errors.INVALID_REPLICA_ASSIGNMENT);
    expect(assigned('unknown', [4])).toBe(Errors.INVALID_REPLICA_ASSIGNMENT);
  });

  test('a stopped broker still gets its replicas where there are too few others', () => {
    const cluster = threeBrokers();
    cluster.kill(1);
    cluster.create('web');
    expect(cluster.partition()).toMatchObject({ leader: 2, isr: ids(2, 3), elr: [] });
    expect(cluster.partition().replicas).toHaveLength(3);
  });

  test('the partition count can only increase', () => {
    const cluster = threeBrokers();
    cluster.create('web', { numPartitions: 2 });
    const grow = (count: number) =>
      cluster.call('createPartitions', {
        topics: [{ name: 'web', count, assignments: null }],
        timeoutMs: 1_000,
        validateOnly: false,
      }).results[0]?.errorCode;
    expect([grow(2), grow(6)]).toEqual([Errors.INVALID_PARTITIONS, Errors.NONE]);
    const leaders = cluster.image.topicNamed('web')!.partitions.map(({ leader }) => leader);
    expect([...leaders].sort()).toEqual([1, 1, 2, 2, 3, 3]);
  });

  test.each(['__consumer_offsets', '__transaction_state'])('%s gets no further partitions', (name) => {
    const cluster = threeBrokers();
    cluster.create(name);
    const count = cluster.image.topicNamed(name)!.partitions.length;
    const topics = [{ name, count: count + 1, assignments: null }];
    const [result] = cluster.call('createPartitions', { topics, timeoutMs: 1_000, validateOnly: false }).results;
    expect(result?.errorCode).toBe(Errors.POLICY_VIOLATION);
    expect(cluster.image.topicNamed(name)!.partitions).toHaveLength(count);
  });

  test('a re-created topic has a new id and none of the old settings', () => {
    const cluster = threeBrokers();
    const { topicId } = cluster.create('web', { configs: [{ name: 'retention.ms', value: '1000' }] });
    const request = { topics: [{ name: 'web', topicId: ZERO_UUID }], topicNames: [], timeoutMs: 1_000 };
    expect(cluster.call('deleteTopics', request).responses[0]).toMatchObject({ topicId, errorCode: Errors.NONE });
    expect(cluster.call('deleteTopics', request).responses[0]?.errorCode).toBe(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    expect(cluster.create('web').topicId).not.toBe(topicId);
    expect(cluster.image.configs.of(ResourceType.TOPIC, 'web').size).toBe(0);
  });

  test('a topic listed twice, or by both name and id, is not deleted', () => {
    const cluster = threeBrokers();
    cluster.create('web');
    const { id } = cluster.image.topicNamed('web')!;
    const byName = { name: 'web', topicId: ZERO_UUID };
    const remove = (...topics: { name: string | null; topicId: typeof id }[]) =>
      cluster
        .call('deleteTopics', { topics, topicNames: [], timeoutMs: 0 })
        .responses.map(({ errorCode }) => errorCode);
    expect(remove(byName, byName)).toEqual([Errors.INVALID_REQUEST]);
    expect(remove(byName, { name: null, topicId: id })).toEqual([Errors.INVALID_REQUEST]);
    expect(remove({ name: 'web', topicId: id })).toEqual([Errors.INVALID_REQUEST]);
    expect(remove({ name: null, topicId: ZERO_UUID })).toEqual([Errors.INVALID_REQUEST]);
    expect(remove(byName)).toEqual([Errors.NONE]);
  });

  test('validateOnly changes nothing', () => {
    const cluster = threeBrokers();
    const topic = { name: 'web', numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] };
    const response = cluster.call('createTopics', { topics: [topic], timeoutMs: 1_000, validateOnly: true });
    expect([response.topics[0]?.errorCode, cluster.image.topics.size]).toEqual([Errors.NONE, 0]);
  });
});

describe('settings', () => {
  test('APPEND and SUBTRACT edit lists, and invalid values are rejected', () => {
    const cluster = threeBrokers();
    cluster.create('web');
    const value = () => cluster.image.configs.of(ResourceType.TOPIC, 'web').get('cleanup.policy');
    alter(cluster, 'cleanup.policy', 'compact', 2);
    expect(value()).toBe('delete,compact');
    alter(cluster, 'cleanup.policy', 'delete', 3);
    expect(value()).toBe('compact');
    alter(cluster, 'cleanup.policy', null, 1);
    expect(value()).toBeUndefined();
    expect(alter(cluster, 'cleanup.policy', 'shred').errorCode).toBe(Errors.INVALID_CONFIG);
    expect(alter(cluster, 'retention.ms', '5', 2).errorCode).toBe(Errors.INVALID_CONFIG);
    const locking = { name: 'max.connections.per.ip', configOperation: 0, value: '0' };
    const resources = [{ resourceType: ResourceType.BROKER, resourceName: '', configs: [locking] }];
    const { responses } = cluster.call('incrementalAlterConfigs', { resources, validateOnly: false });
    expect(responses[0]!.errorMessage).toContain('no client could connect');
  });

  test('duplicate settings, null values and illegal topic names are rejected', () => {
    const cluster = threeBrokers();
    cluster.create('web');
    const set = (resourceName: string, ...values: (string | null)[]) => {
      const configs = values.map((value) => ({ name: 'retention.ms', value }));
      const resource = { resourceType: ResourceType.TOPIC, resourceName, configs };
      return cluster.call('alterConfigs', { resources: [resource], validateOnly: false }).responses[0]!.errorCode;
    };
    expect([set('web', '1', '2'), set('web', null), set('', '1')]).toEqual(Array(3).fill(Errors.INVALID_REQUEST));
    expect(set('a/b', '1')).toBe(Errors.INVALID_TOPIC_EXCEPTION);
    expect(set('web', '9223372036854775808')).toBe(Errors.INVALID_CONFIG);
    expect(set('web', '9223372036854775807')).toBe(Errors.NONE);
  });

  test('values are stored trimmed', () => {
    const cluster = threeBrokers();
    cluster.create('web', { configs: [{ name: 'retention.ms', value: ' 1000 ' }] });
    alter(cluster, 'segment.ms', '\t5000 ');
    expect([...cluster.image.configs.of(ResourceType.TOPIC, 'web').values()]).toEqual(['1000', '5000']);
  });

  test('settings that AlterConfigs omits revert to their defaults', () => {
    const cluster = threeBrokers();
    cluster.create('web', { configs: [{ name: 'retention.ms', value: '1000' }] });
    const configs = [{ name: 'segment.ms', value: '5000' }];
    const resource = { resourceType: ResourceType.TOPIC, resourceName: 'web', configs };
    cluster.call('alterConfigs', { resources: [resource], validateOnly: false });
    expect([...cluster.image.configs.of(ResourceType.TOPIC, 'web')]).toEqual([['segment.ms', '5000']]);
  });

  test('lowering min.insync.replicas clears the ELR, and any change invalidates older proposals', () => {
    const cluster = threeBrokers();
    cluster.create('web');
    cluster.propose([1]);
    for (const [minimum, elr] of [
      ['3', ids(2, 3)],
      ['1', []],
    ] as const) {
      expect(cluster.partition().elr).toEqual(ids(2, 3));
      const { partitionEpoch } = cluster.partition();
      alter(cluster, 'min.insync.replicas', minimum);
      expect(cluster.partition()).toMatchObject({ isr: ids(1), elr });
      expect(cluster.propose([1, 2], { partitionEpoch }).error).toBe(Errors.INVALID_UPDATE_VERSION);
    }
  });

  test("one request can delete a topic's minimum ISR and lower the cluster default", () => {
    const cluster = threeBrokers();
    cluster.create('web', { configs: [{ name: 'min.insync.replicas', value: '2' }] });
    cluster.propose([1]);
    expect(cluster.partition().elr).toEqual(ids(2, 3));
    const change = (
      resourceType: ResourceType,
      resourceName: string,
      configOperation: number,
      value: string | null,
    ) => {
      return { resourceType, resourceName, configs: [{ name: 'min.insync.replicas', configOperation, value }] };
    };
    const resources = [change(ResourceType.BROKER, '', 0, '1'), change(ResourceType.TOPIC, 'web', 1, null)];
    cluster.call('incrementalAlterConfigs', { resources, validateOnly: false });
    expect(cluster.partition().elr).toEqual([]);
  });

  test('deleting the cluster-wide minimum ISR restores the static value', () => {
    const cluster = threeBrokers();
    cluster.create('web');
    const minimum = () => cluster.image.configs.of(ResourceType.BROKER, '').get('min.insync.replicas');
    const change = (value: string | null) => {
      const configs = [{ name: 'min.insync.replicas', configOperation: value === null ? 1 : 0, value }];
      const resource = { resourceType: ResourceType.BROKER, resourceName: '', configs };
      cluster.call('incrementalAlterConfigs', { resources: [resource], validateOnly: false });
      return minimum();
    };
    expect([change('3'), change(null), change('1')]).toEqual(['3', '2', '1']);
    const resource = { resourceType: ResourceType.BROKER, resourceName: '', configs: [] };
    cluster.call('alterConfigs', { resources: [resource], validateOnly: false });
    expect(minimum()).toBe('2');
  });

  test('a new cluster has feature levels and a cluster-wide minimum ISR', () => {
    const cluster = threeBrokers();
    expect(cluster.image.features.get('metadata.version')).toBe(33);
    expect(cluster.image.configs.of(ResourceType.BROKER, '').get('min.insync.replicas')).toBe('2');
    const update = (maxVersionLevel: number, upgradeType = 1, feature = 'metadata.version') =>
      cluster.call('updateFeatures', {
        featureUpdates: [{ feature, maxVersionLevel, allowDowngrade: false, upgradeType }],
        timeoutMs: 1_000,
        validateOnly: false,
      }).errorCode;
    expect([update(30), update(99), update(7, 1, 'constructor'), update(30, 2)]).toEqual([
      Errors.INVALID_UPDATE_VERSION,
      Errors.INVALID_UPDATE_VERSION,
      Errors.INVALID_UPDATE_VERSION,
      Errors.NONE,
    ]);
  });
});
