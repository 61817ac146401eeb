import { describe, expect, test } from 'vitest';
import { Admin } from '../admin.ts';
import { checkArgumentsOf } from '../argument-rules.ts';
import { startHarness } from '../testing/client-harness.ts';
import { adminArguments, storageArguments } from './admin-arguments.ts';
import { StorageAdmin } from './storage-admin.ts';

const { cluster } = startHarness();
const web = { topic: 'web', partition: 0 };
const NAN = Number.NaN;

/** Virtual time stands still here, so a call that is not rejected at once never ends. */
async function call(target: object, method: string, args: readonly unknown[]): Promise<unknown> {
  return await Reflect.apply(Reflect.get(target, method), target, args);
}

describe('the admin client rejects', () => {
  test.each<[string, unknown[], string]>([
    ['alterGroupOffsets', ['g', [{ ...web, offset: -1 }]], 'offsets[0].offset of alterGroupOffsets() is -1'],
    ['alterGroupOffsets', [undefined, []], 'group of alterGroupOffsets() is undefined'],
    ['alterGroupOffsets', ['g', [], { retentionMs: NAN }], 'options.retentionMs'],
    ['listOffsets', [[{ ...web, at: 'latest' }]], 'partitions[0].at of listOffsets() is "latest"'],
    ['listOffsets', [[{ ...web, at: new Date() }]], 'partitions[0].at of'],
    ['listOffsets', [[{ ...web, at: 1_700_000_000_000 }]], 'partitions[0].at of'],
    ['listOffsets', [[{ ...web, at: { timestamp: NAN } }]], 'at.timestamp'],
    ['listOffsets', [[{ ...web, at: { timestamp: -1 } }]], 'at.timestamp'],
    ['listOffsets', [[{ ...web, at: { timestamp: '2026-01-01' } }]], 'at.timestamp'],
    ['createTopic', [{ name: 'a', partitions: NAN }], 'topic.partitions'],
    ['createTopic', [{ name: 'a', configs: new Map() }], 'topic.configs'],
    ['createTopic', [{ name: 'a', assignment: [[undefined]] }], 'topic.assignment[0][0]'],
    ['createPartitions', ['web', 1.5], 'partitions of createPartitions() is 1.5'],
    ['alterConfigs', [{ type: 'broker' }, {}], 'resource.name'],
    ['alterConfigs', [{ type: 'topic', name: 'web' }, { set: { 'retention.ms': 5 } }], "set['retention.ms']"],
    ['alterPartitionReassignments', [[web]], 'targets[0].replicas'],
    ['decommissionNodes', [[-1]], 'ids[0]'],
    ['decommissionNodes', [[1], { acceptDataLoss: 'false' }], 'options.acceptDataLoss'],
    ['requestMaintenance', [], 'id of requestMaintenance() is undefined'],
    ['removeAcls', [[{ principal: undefined }]], 'filters[0].principal'],
    ['removeAcls', [[{ principal: 0 }]], 'filters[0].principal'],
    ['alterRoles', [undefined, { add: ['ops'] }], 'user of'],
    ['alterMirror', ['old', { maxRate: NAN }], 'changes.maxRate'],
    ['abortHangingTransaction', [web], 'hanging.producerId'],
    ['deleteGroups', [[undefined]], 'groups[0]'],
    ['metadata', [{ timeoutMs: NAN }], 'options.timeoutMs'],
    ['metadata', [new AbortController().signal], 'write { signal }'],
  ])('%s with %j', async (method, args, message) => {
    const expected = { error: 'INVALID_REQUEST', message: expect.stringContaining(message) };
    await expect(call(cluster.admin, method, args)).rejects.toMatchObject(expected);
  });

  test.each([undefined, null, NAN, -1, 0.5, '', true, 2 ** 32])('the partition %s', async (partition) => {
    const list = [{ topic: 'web', partition, offset: 0, at: 'end', replicas: [1] }];
    const calls = {
      alterGroupOffsets: ['g', list],
      deleteGroupOffsets: ['g', list],
      resetQueue: ['g', list],
      listOffsets: [list],
      deleteRecords: [list],
      describeReplicas: [list],
      openTransactions: [list],
      alterPartitionReassignments: [list],
      electLeaders: [{ partitions: list }],
      alterReplicaLogDir: list,
    };
    for (const [method, args] of Object.entries(calls))
      await expect(call(cluster.admin, method, args)).rejects.toThrow(`.partition of ${method}()`);
  });
});

test('an election for no partitions elects no leader', async () => {
  expect(await cluster.admin.electLeaders({ partitions: [], unclean: true })).toEqual([]);
});

test('digits, bigints, dates and iterables reach a method in its declared types', async () => {
  const echo = async (...args: unknown[]) => args.slice(0, -1);
  const methods = Object.fromEntries(Object.keys(adminArguments).map((method) => [method, echo]));
  checkArgumentsOf(methods, adminArguments);
  const offsets = new Set([{ topic: 'web', partition: '1', offset: 5n, error: undefined }]).values();
  expect(await methods.alterGroupOffsets!('g', offsets)).toEqual(['g', [{ topic: 'web', partition: 1, offset: 5 }]]);
  expect(await methods.listOffsets!([{ ...web, at: { timestamp: new Date(7) } }])).toEqual([
    [{ ...web, at: { timestamp: 7 } }],
  ]);
});

test.each([
  [Admin.prototype, adminArguments],
  [StorageAdmin.prototype, storageArguments],
])('every method has rules, which end with those of its options (%#)', (prototype, rules) => {
  expect(['constructor', ...Object.keys(rules)].sort()).toEqual(Object.getOwnPropertyNames(prototype).sort());
  expect(new Set(Object.values(rules).map((each) => Object.keys(each).at(-1)))).toEqual(new Set(['options']));
});

test.each<[string, unknown[], string]>([
  ['seek', [web, { offset: -1 }], 'the position {"offset":-1}'],
  ['seek', [web, { timestamp: -1 }], 'the position {"timestamp":-1}'],
  ['seek', [web, { offset: undefined, timestamp: 5 }], 'the position'],
  ['seek', [{ topic: 'web' }, 'end'], 'partition of seek() is undefined'],
  ['committed', [[{ topic: 'web', partitions: [1] }]], 'partition of committed() is undefined'],
  ['commitLater', [{ ...web, offset: '5' }], 'offset "5" (a string)'],
  ['poll', [{ timeoutMs: NAN }], 'timeoutMs of poll() is NaN'],
])('a consumer rejects %s with %j', async (method, args, message) => {
  await expect(call(cluster.consumer({ group: 'g', topics: ['web'] }), method, args)).rejects.toThrow(message);
});

test('a consumer rejects an assignment without a partition', () => {
  expect(() => cluster.consumer({ assignments: [{ topic: 'web' } as never] })).toThrow('assignments[0].partition');
});
