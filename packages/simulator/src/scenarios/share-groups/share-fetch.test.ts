import { Ack, acquiredIn, GROUP, JOBS, OFFSETS, offsetsIn, ShareCluster } from '@moldau/broker/testing';
import { Errors, type Offset, type Timestamp } from '@moldau/core';
import { type Compression, encodeBatch } from '@moldau/records';
import { describe, expect, test, vi } from 'vitest';

const { ACCEPT, RELEASE, REJECT, RENEW, GAP } = Ack;
const { NONE, INVALID_REQUEST, INVALID_RECORD_STATE } = Errors;

describe('records', () => {
  test('go to one member each, and accepted ones never come again', () => {
    const cluster = new ShareCluster();
    cluster.produce(10);
    const [a, b] = [cluster.consumer('a'), cluster.consumer('b')];
    expect([a.fetch({ maxRecords: 4 }), b.fetch(), a.fetch()]).toEqual([['0-3#1'], ['4-9#1'], []]);
    expect(cluster.progress()).toEqual([0, 10]);
    expect(b.acknowledge([4, 9, ACCEPT])).toBe(NONE);
    expect(cluster.progress()).toEqual([0, 4]);
    expect(a.fetch({}, [[0, 3, ACCEPT, RELEASE, REJECT, GAP]])).toEqual(['1-1#2']);
    expect(cluster.progress()).toEqual([1, 1]);
  });

  test('are acquired to the end of a batch, unless the fetch has a record limit', () => {
    const cluster = new ShareCluster();
    for (let i = 0; i < 3; i++) cluster.produce(5);
    const a = cluster.consumer('a');
    expect(a.fetch({ maxRecords: 6, shareAcquireMode: 0 })).toEqual(['0-9#1']);
    expect(a.fetch({ maxRecords: 2 })).toEqual(['10-11#1']);
  });

  test('stay within maxBytes, but for the first batch', () => {
    const cluster = new ShareCluster();
    for (let i = 0; i < 4; i++) cluster.produce(1, 0, 'x'.repeat(1000));
    const a = cluster.consumer('a');
    expect([a.fetch({ maxBytes: 1 }), a.fetch({ maxBytes: 2500 })]).toEqual([['0-0#1'], ['1-2#1']]);
  });

  test('are not acquired until minBytes are there or the wait is over', () => {
    const cluster = new ShareCluster();
    const [a, b] = [cluster.consumer('a'), cluster.consumer('b')];
    a.client.send('shareFetch', a.fetchRequest({ minBytes: 1500, maxWaitMs: 10_000 }));
    cluster.produce(1, 0, 'x'.repeat(1000));
    cluster.run(500);
    expect(a.client.responses()).toEqual([]);
    cluster.produce(1, 0, 'x'.repeat(1000));
    cluster.run(10);
    expect(acquiredIn(a.client.responses()[0]!.response)).toEqual(['0-1#1']);
    cluster.produce(1);
    expect(b.fetch({ minBytes: 1500 })).toEqual(['2-2#1']);
  });

  test('of a large batch are sent without the others', () => {
    const cluster = new ShareCluster();
    cluster.produce(100, 0, 'x'.repeat(100));
    const a = cluster.consumer('a');
    a.fetch({ maxRecords: 3 });
    expect(offsetsIn(a.client.call('shareFetch', a.fetchRequest({ maxRecords: 2 })))).toEqual([3, 4]);
  });

  test('flow past one that is held, up to the limit on held records', () => {
    const cluster = new ShareCluster({ 'share.partition.max.record.locks': '10' });
    cluster.produce(100);
    const [slow, fast] = [cluster.consumer('slow'), cluster.consumer('fast')];
    expect([slow.fetch({ maxRecords: 1 }), fast.fetch(), fast.fetch()]).toEqual([['0-0#1'], ['1-9#1'], []]);
    for (let first = 1; first < 91; first += 9)
      expect(fast.fetch({}, [[first, first + 8, ACCEPT]])).toEqual([`${first + 9}-${first + 17}#1`]);
    expect(cluster.progress()).toEqual([0, 10]);
  });

  test('that wait keep new ones back at their limit', () => {
    const cluster = new ShareCluster(
      { 'share.retry.backoff.ms': '5000' },
      { 'group.share.partition.max.waiting.records': 3 },
    );
    cluster.produce(10);
    const a = cluster.consumer('a');
    a.fetch({ maxRecords: 3 });
    expect(a.fetch({}, [[0, 2, RELEASE]])).toEqual([]);
    expect([...cluster.broker(1).broker.shares.statuses()]).toMatchObject([{ stall: 'waiting-limit' }]);
    expect(a.fetch({ maxWaitMs: 6000, maxRecords: 3 })).toEqual(['0-2#2']);
  });

  test('go to waiting members in order of arrival, and come from each partition in turn', () => {
    const cluster = new ShareCluster({}, {}, 2);
    const waiting = ['a', 'b', 'c'].map((id) => cluster.consumer(id));
    for (const each of waiting) {
      each.client.send('shareFetch', each.fetchRequest({ maxWaitMs: 10_000, maxRecords: 1 }));
      cluster.run(50);
    }
    cluster.produce(2);
    cluster.run(10);
    const received = waiting.map(({ client }) => client.responses().flatMap(({ response }) => acquiredIn(response)));
    expect(received).toEqual([['0-0#1'], ['1-1#1'], []]);
    waiting[2]!.client.connection.hangUp();
    cluster.produce(5, 0);
    cluster.produce(5, 1);
    const fetched = [1, 2, 3].flatMap(() => waiting[0]!.fetch({ maxRecords: 1 }));
    expect(fetched).toEqual(['p1:0-0#1', '2-2#1', 'p1:1-1#1']);
  });
});

describe('a lock', () => {
  test('expires, and its former holder can then no longer release the record', () => {
    const cluster = new ShareCluster();
    cluster.produce(1);
    const [a, b] = [cluster.consumer('a'), cluster.consumer('b')];
    a.fetch();
    expect(b.fetch({ maxWaitMs: 29_000 })).toEqual([]);
    expect(b.fetch({ maxWaitMs: 2000 })).toEqual(['0-0#2']);
    expect([a.acknowledge([0, 0, RELEASE]), a.acknowledge([0, 0, ACCEPT])]).toEqual([121, 121]);
    expect(b.acknowledge([0, 0, ACCEPT])).toBe(NONE);
  });

  test('is renewed for its full duration, also while the coordinator is away', () => {
    const cluster = new ShareCluster();
    cluster.produce(2);
    const [a, b] = [cluster.consumer('a'), cluster.consumer('b')];
    a.fetch();
    cluster.run(20_000);
    cluster.world.cut(cluster.broker(1).node, cluster.broker(3).node);
    expect(a.acknowledge([0, 0, RENEW])).toBe(NONE);
    cluster.world.heal();
    cluster.run(20_000);
    expect([b.fetch(), b.fetch({ maxWaitMs: 11_000 })]).toEqual([['1-1#2'], ['0-0#2']]);
    cluster.configure({ 'share.renew.acknowledge.enable': 'false' });
    expect(b.acknowledge([0, 0, RENEW])).toBe(INVALID_RECORD_STATE);
  });

  test('ends with its session or connection, but not with a connection that the member has left', () => {
    const cluster = new ShareCluster();
    cluster.produce(1);
    const [old, other] = [cluster.consumer('a'), cluster.consumer('b')];
    old.fetch();
    const current = cluster.consumer('a');
    expect(current.fetch()).toEqual([]);
    expect(old.fetch({ shareSessionEpoch: 0 })).toEqual([`error ${Errors.INVALID_SHARE_SESSION_EPOCH}`]);
    expect(old.fetch({ shareSessionEpoch: -1 })).toEqual([`error ${Errors.SHARE_SESSION_NOT_FOUND}`]);
    old.client.connection.hangUp();
    expect(other.fetch()).toEqual([]);
    current.client.connection.hangUp();
    expect(other.fetch()).toEqual(['0-0#2']);
    expect(other.fetch({ shareSessionEpoch: -1 })).toEqual([]);
    expect(cluster.consumer('c').fetch()).toEqual(['0-0#3']);
  });

  test('outlives the removal of its partition from the session', () => {
    const cluster = new ShareCluster();
    cluster.produce(2);
    const a = cluster.consumer('a');
    a.fetch();
    a.fetch({ topics: [], forgottenTopicsData: [{ topicId: JOBS, partitions: [0] }] });
    expect(a.acknowledge([0, 0, ACCEPT])).toBe(NONE);
    a.client.connection.hangUp();
    expect(cluster.consumer('b').fetch()).toEqual(['1-1#2']);
  });
});

describe('a record that fails', () => {
  test('is dropped at the delivery limit, and waits twice as long each time', () => {
    const cluster = new ShareCluster({ 'share.delivery.count.limit': '3', 'share.retry.backoff.ms': '1000' });
    cluster.produce(1);
    const a = cluster.consumer('a');
    a.fetch();
    expect([a.fetch({ maxWaitMs: 900 }, [[0, 0, RELEASE]]), a.fetch()]).toEqual([[], ['0-0#2']]);
    expect([a.fetch({ maxWaitMs: 1900 }, [[0, 0, RELEASE]]), a.fetch()]).toEqual([[], ['0-0#3']]);
    expect(a.fetch({ maxWaitMs: 10_000 }, [[0, 0, RELEASE]])).toEqual([]);
    expect(cluster.progress()).toEqual([1, 0]);
  });

  test("waits for a time that varies by the group's jitter", () => {
    const cluster = new ShareCluster({ 'share.retry.backoff.ms': '10000', 'share.retry.backoff.jitter': '0.5' });
    cluster.produce(20);
    const a = cluster.consumer('a');
    a.fetch();
    const random = vi.spyOn(cluster.broker(1).broker.random, 'next');
    for (let offset = 0; offset < 20; offset++) {
      random.mockReturnValue(offset % 2 === 0 ? 0 : 0.99);
      a.acknowledge([offset, offset, RELEASE]);
    }
    const delayedAfter = (ms: number) => {
      cluster.run(ms);
      return [...cluster.broker(1).broker.shares.statuses()][0]!.records.delayed;
    };
    expect([4000, 2000, 8000, 1200].map(delayedAfter)).toEqual([20, 10, 10, 0]);
  });

  test('is delivered alone after two lost deliveries, and one at a time', () => {
    const cluster = new ShareCluster();
    cluster.produce(3);
    for (const id of ['a', 'b']) {
      const crashing = cluster.consumer(id);
      expect(crashing.fetch()).toHaveLength(1);
      crashing.client.connection.hangUp();
    }
    cluster.produce(1);
    const c = cluster.consumer('c');
    expect([c.fetch(), c.fetch(), c.fetch()]).toEqual([['0-0#3'], ['3-3#1'], []]);
    expect(c.fetch({}, [[0, 0, ACCEPT]])).toEqual(['1-1#3']);
  });
});

describe('acknowledgements', () => {
  test.each([
    [
      'overlap',
      [
        [0, 1, ACCEPT],
        [1, 2, ACCEPT],
      ],
      INVALID_REQUEST,
    ],
    [
      'descend',
      [
        [2, 2, ACCEPT],
        [0, 0, ACCEPT],
      ],
      INVALID_REQUEST,
    ],
    ['end before they begin', [[1, 0, ACCEPT]], INVALID_REQUEST],
    [
      'have an unknown type',
      [
        [0, 0, ACCEPT],
        [1, 1, 5],
      ],
      INVALID_REQUEST,
    ],
    ['have too few types', [[0, 2, ACCEPT, ACCEPT]], INVALID_REQUEST],
    ['have no type', [[0, 2]], INVALID_REQUEST],
    [
      'name an offset that was never delivered',
      [
        [0, 0, ACCEPT],
        [4, 4, ACCEPT],
      ],
      INVALID_REQUEST,
    ],
    ["name another member's record", [[0, 3, ACCEPT]], INVALID_RECORD_STATE],
  ] as const)('that %s have no effect at all', (_, acks, error) => {
    const cluster = new ShareCluster();
    cluster.produce(5);
    const a = cluster.consumer('a');
    a.fetch({ maxRecords: 3 });
    cluster.consumer('b').fetch({ maxRecords: 1 });
    expect([a.acknowledge(...acks), cluster.progress()]).toEqual([error, [0, 5]]);
  });

  test('may be repeated, but a finished record cannot be released or renewed', () => {
    const cluster = new ShareCluster();
    cluster.produce(1);
    const a = cluster.consumer('a');
    a.fetch();
    const errors = [ACCEPT, ACCEPT, REJECT, RELEASE, RENEW].map((type) => a.acknowledge([0, 0, type]));
    expect(errors).toEqual([NONE, NONE, NONE, INVALID_RECORD_STATE, INVALID_RECORD_STATE]);
  });
});

describe('a session', () => {
  test('follows its epochs', () => {
    const cluster = new ShareCluster();
    const a = cluster.consumer('a');
    const at = (shareSessionEpoch: number, acks: [number, number, number][] = []) =>
      a.fetch({ shareSessionEpoch }, acks);
    expect([at(1), at(0, [[0, 0, ACCEPT]]), at(0), at(2), at(1), at(1), at(-1), at(2)]).toEqual([
      ['error 122'],
      ['error 42'],
      [],
      ['error 123'],
      [],
      ['error 123'],
      [],
      ['error 122'],
    ]);
    a.epoch = 0;
    expect(a.acknowledge([0, 0, ACCEPT])).toBe(Errors.INVALID_SHARE_SESSION_EPOCH);
    expect(cluster.broker(1).broker.shares.sessionCount).toBe(0);
  });

  test('ends its waiting fetch when the next request arrives', () => {
    const cluster = new ShareCluster();
    cluster.produce(1);
    const a = cluster.consumer('a');
    a.fetch();
    a.client.send('shareFetch', a.fetchRequest({ maxWaitMs: 100_000 }));
    expect(a.acknowledge([0, 0, RELEASE])).toBe(NONE);
    expect(acquiredIn(a.client.responses()[1]!.response)).toEqual([]);
    expect(cluster.consumer('b').fetch()).toEqual(['0-0#2']);
  });

  test('beyond the limit is rejected after the wait', () => {
    const cluster = new ShareCluster({}, { 'group.share.max.share.sessions': 1 });
    const [a, b] = [cluster.consumer('a'), cluster.consumer('b')];
    a.fetch();
    b.client.send('shareFetch', b.fetchRequest({ maxWaitMs: 500 }));
    cluster.run(400);
    expect(b.client.responses()).toEqual([]);
    cluster.run(200);
    expect(acquiredIn(b.client.responses()[0]!.response)).toEqual([`error ${Errors.SHARE_SESSION_LIMIT_REACHED}`]);
  });

  test('reports partitions that it cannot read, and names the leader', () => {
    const cluster = new ShareCluster();
    const onFollower = cluster.consumer('a', 2);
    const { responses, nodeEndpoints } = onFollower.client.call('shareFetch', onFollower.fetchRequest());
    expect(responses[0]!.partitions).toMatchObject([{ errorCode: 6, currentLeader: { leaderId: 1 } }]);
    expect(nodeEndpoints).toMatchObject([{ nodeId: 1 }]);
    const only = (topicId = JOBS, partitionIndex = 0) => [
      { topicId, partitions: [{ partitionIndex, acknowledgementBatches: [] }] },
    ];
    expect(cluster.consumer('b').fetch({ topics: only(JOBS, 7) })).toEqual(['p7:partition error 3']);
    expect(cluster.consumer('c').fetch({ topics: only('AAAAAAAAAAAAAAAAAAAAZA' as never) })).toEqual([
      'partition error 100',
    ]);
    expect(cluster.consumer('d').fetch({ groupId: 'unknown' })).toEqual(['partition error -1']);
    expect(cluster.consumer('e', 3).fetch({ topics: only(OFFSETS) })).toEqual(['partition error 3']);
  });
});

describe('the log', () => {
  const record = (offset: number) => ({
    offset: offset as Offset,
    timestamp: 0 as Timestamp,
    value: Buffer.from('job'),
  });

  /** Appends a batch on both replicas, wherever it begins, as compaction would have left it. */
  function appendAt(
    cluster: ShareCluster,
    baseOffset: number,
    offsets: number[],
    lastOffsetDelta: number,
    compression: Compression = 'none',
  ): void {
    const { leaderEpoch } = cluster.controller.image.partition(JOBS, 0)!;
    const batch = encodeBatch({
      baseOffset: baseOffset as Offset,
      leaderEpoch,
      lastOffsetDelta,
      compression,
      records: offsets.map(record),
    });
    for (const id of [1, 2]) cluster.broker(id).log(JOBS).appendCompacted(batch);
  }

  test('may have gaps and empty batches, of which nothing is acquired', () => {
    const cluster = new ShareCluster();
    cluster.produce(1);
    appendAt(cluster, 1_000_000, [], 4);
    appendAt(cluster, 2_000_000, [2_000_001], 2);
    const a = cluster.consumer('a');
    expect(a.fetch()).toEqual(['0-0#1', '2000001-2000001#1']);
    expect(a.acknowledge([0, 0, ACCEPT], [2_000_001, 2_000_001, ACCEPT])).toBe(NONE);
    expect(cluster.progress()).toEqual([2_000_003, 0]);
  });

  test.each(['none', 'lz4'] as const)('may have gaps inside a batch, which cost no fetch: %s', (compression) => {
    const cluster = new ShareCluster();
    appendAt(cluster, 0, [1000, 1001, 3000, 5000, 7000], 9999, compression);
    cluster.produce(1);
    const a = cluster.consumer('a');
    expect([1, 2].map((maxRecords) => a.fetch({ maxRecords }))).toEqual([
      ['1000-1000#1'],
      ['1001-1001#1', '3000-3000#1'],
    ]);
    a.acknowledge([1000, 1001, ACCEPT, RELEASE], [3000, 3000, ACCEPT]);
    expect(a.fetch()).toEqual(['1001-1001#2', '5000-5000#1', '7000-7000#1', '10000-10000#1']);
    cluster.run(200);
    expect(cluster.progress()).toEqual([1001, 4]);
  });

  test('may lose a released record to compaction', () => {
    const cluster = new ShareCluster();
    for (let i = 0; i < 3; i++) cluster.produce(1);
    const a = cluster.consumer('a');
    a.fetch();
    a.acknowledge([0, 2, ACCEPT, RELEASE, RELEASE]);
    cluster.broker(1).log(JOBS).removeBatchAt(1);
    expect(a.fetch()).toEqual(['2-2#2']);
    cluster.run(200);
    expect(cluster.progress()).toEqual([2, 1]);
  });

  test('may lose records to retention, which are counted and never delivered', () => {
    const cluster = new ShareCluster();
    const events: unknown[] = [];
    cluster.broker(1).broker.shares.observer = { counted: (...event) => void events.push(event), stateWritten() {} };
    cluster.produce(10);
    const a = cluster.consumer('a');
    a.fetch({ maxRecords: 3 });
    a.acknowledge([0, 0, RELEASE]);
    const topics = [{ name: 'jobs', partitions: [{ partitionIndex: 0, offset: 5 }] }];
    cluster.broker(1).connect().call('deleteRecords', { topics, timeoutMs: 1000 });
    expect(a.fetch({}, [[1, 2, ACCEPT, RELEASE]])).toEqual(['5-9#1']);
    expect(events).toContainEqual([GROUP, 'jobs', 'lost-to-retention', 4]);
  });
});

test('a session cannot collect invented partitions with requests that fetch nothing', () => {
  const cluster = new ShareCluster();
  const consumer = cluster.consumer('a');
  const responses = Array.from({ length: 4 }, (_, round) => {
    const partitions = Array.from({ length: 400 }, (_, index) => ({
      partitionIndex: round * 400 + index,
      acknowledgementBatches: [],
    }));
    const request = consumer.fetchRequest({ maxRecords: 0, topics: [{ topicId: JOBS, partitions }] });
    return acquiredIn(consumer.client.call('shareFetch', request));
  });
  expect(responses.at(-1)).toEqual([`error ${Errors.SHARE_SESSION_NOT_FOUND}`]);
  expect(cluster.broker(1).broker.shares.findSession(GROUP, 'a')).toBeUndefined();
});

describe('while the memory for responses is full', () => {
  function fullCluster(partitions = 1) {
    const cluster = new ShareCluster({}, {}, partitions);
    const pool = cluster.broker(1).memory.responses.slow;
    pool.charge(pool.limitBytes);
    return { cluster, pool };
  }

  test('a fetch acquires only what a connection may always hold', () => {
    const { cluster } = fullCluster();
    for (let i = 0; i < 10; i++) cluster.produce(1, 0, 'x'.repeat(30_000));
    expect(cluster.consumer('a').fetch()).toEqual(['0-1#1']);
  });

  test('a larger batch stays unlocked until there is memory, and smaller ones do not overtake it', () => {
    const { cluster, pool } = fullCluster(2);
    cluster.produce(1, 0, 'x'.repeat(200_000));
    const a = cluster.consumer('a');
    a.client.send('shareFetch', a.fetchRequest());
    cluster.run(100);
    cluster.produce(1, 1);
    cluster.run(1000);
    const locks = [...cluster.broker(1).broker.shares.statuses()].map(({ records }) => records.acquired);
    expect([a.client.responses(), locks]).toEqual([[], [0, 0]]);
    pool.release(pool.limitBytes);
    cluster.run(10);
    expect(acquiredIn(a.client.responses()[0]!.response)).toContain('0-0#1');
  });

  test('a fetch that waits in vain responds without records, and counts no delivery', () => {
    const { cluster, pool } = fullCluster();
    cluster.produce(1, 0, 'x'.repeat(200_000));
    const a = cluster.consumer('a');
    a.client.send('shareFetch', a.fetchRequest());
    cluster.run(2500);
    expect(acquiredIn(a.client.responses()[0]!.response)).toEqual([]);
    // The client keeps its place in the line for two seconds, in case it fetches again.
    expect(pool.hasWaiters).toBe(true);
    cluster.run(2000);
    expect([pool.hasWaiters, pool.usedBytes]).toEqual([false, pool.limitBytes]);
    pool.release(pool.limitBytes);
    expect(a.fetch()).toEqual(['0-0#1']);
  });
});

test('a response counts against the memory until its client has read it', () => {
  const cluster = new ShareCluster();
  const pool = cluster.broker(1).memory.responses.slow;
  cluster.produce(1, 0, 'x'.repeat(200_000));
  const a = cluster.consumer('a');
  a.client.connection.isBackpressured = true;
  a.client.send('shareFetch', a.fetchRequest());
  cluster.run(100);
  expect(pool.usedBytes).toBeGreaterThan(200_000);
  a.client.responses();
  a.client.connection.drain();
  expect(pool.usedBytes).toBe(0);
});

test('a share partition that cannot read its log is a stopped part until it delivers again', () => {
  const cluster = new ShareCluster();
  cluster.produce(1);
  const { reader } = cluster.broker(1).broker.replicas.partition(JOBS, 0)!.log;
  const read = vi.spyOn(reader, 'read').mockReturnValue({ kind: 'cold' });
  vi.spyOn(reader, 'load').mockImplementation((_from, _bytes, done) => {
    const { node } = cluster.broker(1);
    node.world.after(1, node, () => done({ code: 'EMFILE', message: 'too many open files' }));
  });
  const a = cluster.consumer('a');
  const { stoppedParts } = cluster.broker(1);
  a.fetch();
  expect(stoppedParts.list()).toMatchObject([{ part: 'share partition', reason: 'too many open files' }]);
  read.mockRestore();
  expect([a.fetch(), stoppedParts.list()]).toEqual([['0-0#1'], []]);
});
