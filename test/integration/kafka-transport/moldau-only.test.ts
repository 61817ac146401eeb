import { Admin, type Cluster, connect } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';

type Calls<Target> = {
  readonly [Name in keyof Target]?: Target[Name] extends (...args: infer Args) => unknown ? Args : never;
};

const partition = { topic: 'orders', partition: 0 };
const access = { operation: 'read', resourceType: 'topic', resourceName: 'orders' } as const;

const portable: readonly (keyof Admin)[] = [
  ...(['createTopic', 'createTopics', 'deleteTopics', 'createPartitions', 'listOffsets', 'metadata'] as const),
  ...(['describeConfigs', 'alterConfigs', 'describeFeatures', 'listGroups', 'describeGroups', 'groupLag'] as const),
  ...(['groupOffsets', 'alterGroupOffsets', 'deleteGroupOffsets', 'deleteGroups', 'listTransactions'] as const),
  ...(['describeTransactions', 'abortTransaction', 'openTransactions', 'hangingTransactions'] as const),
  'abortHangingTransaction',
  'deleteRecords',
];

/** The arguments of the calls that only Moldau serves, by the words that name their feature and its alternative. */
const moldauOnly: readonly (readonly [RegExp, Calls<Admin>])[] = [
  [/quorum.*kafka-metadata-quorum/, { describeQuorum: [] }],
  [/log directories.*kafka-log-dirs/, { describeLogDirs: [] }],
  [/replicas.*admin\.metadata/, { describeReplicas: [[{ topic: 'missing', partition: 0 }]] }],
  [/elections.*kafka-leader-election/, { electLeaders: [] }],
  [
    /reassignments.*kafka-reassign-partitions/,
    {
      alterReplicaLogDir: [{ ...partition, broker: 1, path: '/data' }],
      alterPartitionReassignments: [[{ ...partition, replicas: [1] }]],
      listPartitionReassignments: [],
    },
  ],
  [
    /nodes and the balancer.*kafka-reassign-partitions/,
    {
      describeNodes: [],
      decommissionNodes: [[1]],
      recommissionNodes: [[1]],
      requestMaintenance: [1],
      endMaintenance: [1],
      describeBalancer: [],
      alterBalancer: [{ drain: [1] }],
    },
  ],
  [
    /queues.*consumer group/,
    {
      createQueue: [{ group: 'mail', topics: ['orders'] }],
      describeQueue: ['mail'],
      listInflight: ['mail'],
      resetQueue: ['mail', [{ ...partition, offset: 0 }]],
      deleteQueue: ['mail'],
      deleteQueueOffsets: ['mail', ['orders']],
    },
  ],
  [/users.*kafka-configs/, { setUser: ['alice', 'secret'], listUsers: [], removeUser: ['alice'] }],
  [
    /ACLs and roles.*kafka-acls/,
    {
      listRoles: [],
      alterRoles: ['alice', { add: ['ops'] }],
      addAcls: [[{ ...access, principal: 'User:alice' }]],
      listAcls: [],
      removeAcls: [[{}]],
      explainAccess: [{ ...access, principal: 'User:alice' }],
      isAllowed: [access],
    },
  ],
  [
    /quotas.*kafka-configs/,
    { alterQuotas: [{ user: 'alice' }, { set: { producer_byte_rate: 1e6 } }], listQuotas: [], quotaUse: [] },
  ],
  [
    /mirrors.*MirrorMaker/,
    {
      createMirror: [{ name: 'old', bootstrapServers: ['127.0.0.1:1'], topics: ['orders'] }],
      alterMirror: ['old', {}],
      deleteMirror: ['old'],
      describeMirrors: [],
      pauseMirror: ['old'],
      resumeMirror: ['old'],
      verifyMirror: ['old'],
      promoteMirror: ['old'],
      failOverMirror: ['old'],
      resyncMirror: ['old', 'orders'],
      listSourceAcls: ['old'],
    },
  ],
];
const REMOTE_ID = 'AAAAAAAAAAAAAAAAAAAAAQ';
const storageCalls: Calls<Admin['storage']> = {
  status: [],
  list: [],
  check: [],
  restore: [REMOTE_ID],
  purge: [REMOTE_ID],
};

let cluster: Awaited<ReturnType<typeof startCluster>>;
let client: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
  // A call that fails only with its timeout would outlast the test.
  client = await connect({ bootstrap: cluster.bootstrap, protocol: 'kafka', defaultApiTimeoutMs: 3_600_000 });
  await client.admin.createTopic({ name: 'orders', partitions: 1 });
});
afterAll(async () => {
  await client.close();
  await cluster[Symbol.asyncDispose]();
});

const methodsOf = (prototype: object) => Object.getOwnPropertyNames(prototype).filter((name) => name !== 'constructor');

async function expectUnsupported(target: object, calls: object, words: RegExp): Promise<void> {
  for (const [name, args] of Object.entries(calls)) {
    const outcome = await Reflect.get(target, name).apply(target, args).catch(String);
    expect.soft(outcome, name).toEqual(expect.stringMatching(words));
    expect
      .soft(outcome, name)
      .toEqual(expect.stringContaining("not available over Kafka's protocol (UNSUPPORTED_VERSION)"));
  }
}

test('these tests know every method of Admin', () => {
  const listed = [...portable, ...moldauOnly.flatMap(([, calls]) => Object.keys(calls))];
  expect(listed.sort()).toEqual(methodsOf(Admin.prototype).sort());
  expect(Object.keys(storageCalls)).toEqual(methodsOf(Object.getPrototypeOf(client.admin.storage)));
});

test('each call that only Moldau serves names its feature and the alternative, and changes nothing', async () => {
  for (const [words, calls] of moldauOnly) await expectUnsupported(client.admin, calls, words);
  await expectUnsupported(client.admin.storage, storageCalls, /tiered storage.*kafka-configs/);
  expect(() => client.queue({ group: 'mail', topics: ['orders'] })).toThrow(/queues are not available.*consumer group/);
  expect((await client.admin.metadata()).topics).toMatchObject([{ name: 'orders' }]);
});
