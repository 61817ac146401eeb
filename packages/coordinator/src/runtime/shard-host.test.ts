import { Errors, type Instant, type Logger, noMetrics, type Offset, type Timestamp } from '@moldau/core';
import { recordCountOf } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { FakeShardLog } from '../testing/fake-shard-log.ts';
import type { Caller, CoordinatorDecision, CoordinatorShard, Moment, ShardEntry } from './coordinator-shard.ts';
import { ShardHost } from './shard-host.ts';

type Input = { readonly caller: Caller; readonly add?: string[]; readonly proven?: boolean; readonly fails?: boolean };
type Reply = { readonly words: string };

/** A shard that stores words. Each tick writes the word 'due' until its counter reaches zero. */
class Words implements CoordinatorShard<Input, string, Reply> {
  words: string[] = [];
  due = 0;
  led: Moment | undefined;

  decide({ caller, add = [], proven = false, fails }: Input): CoordinatorDecision<string, Reply> {
    if (fails) throw new Error('injected');
    const reply = { words: [...this.words, ...add].join(' ') };
    return { records: add, whenCommitted: [{ type: 'response', caller, reply, proven }] };
  }
  query(input: Input): CoordinatorDecision<string, Reply> | undefined {
    return input.add === undefined ? this.decide(input) : undefined;
  }
  tick(): CoordinatorDecision<string, Reply> {
    if (this.due === 0) return { records: [], whenCommitted: [] };
    return { records: ['due'], whenCommitted: [] };
  }
  replay(entry: ShardEntry<string>): void {
    if (entry.type === 'record') this.words.push(`${entry.offset}:${entry.record}`);
    if (entry.type === 'record' && entry.record === 'due') this.due--;
  }
  lead(at: Moment): void {
    this.led = at;
  }
  imageChanged(): void {}
  nextDeadline(): Instant | undefined {
    return undefined;
  }
}

const format = {
  encode: (record: string) => ({ key: Buffer.from(record), value: null }),
  decode: (key: Buffer | null) => {
    if (String(key) === 'alien') return undefined;
    if (String(key) === 'newer') throw new Error('a version of tomorrow');
    return String(key);
  },
};

function host(partition: FakeShardLog, shard = new Words()) {
  const reported: string[] = [];
  const log = (message: string) => reported.push(message);
  const logger = { info: log, warn: log, error: log, debug: log } as unknown as Logger;
  const environment = { format, logger, compression: 'none', bytesPerRead: 1_000, commitTimeoutMs: 5_000 } as const;
  const { clock, timers } = partition;
  const shardHost = new ShardHost(
    shard,
    partition,
    {
      ...environment,
      clock,
      timers,
      metrics: noMetrics,
      overdueBytesMax: 10_000,
      retentionTime: () => 0 as Timestamp,
    },
    { serving() {}, deposed() {}, failed: log },
  );
  shardHost.load(() => {});
  return { shardHost, shard, reported, send: (input: Omit<Input, 'caller'> = {}) => submit(shardHost, input) };
}

/** Returns an array that receives the response. */
function submit(shardHost: ShardHost<Input, string, Reply>, input: Omit<Input, 'caller'>): (string | number)[] {
  const responses: (string | number)[] = [];
  shardHost.submit(
    (caller) => ({ ...input, caller }),
    (reply) => responses.push(typeof reply === 'number' ? reply : reply.words),
  );
  return responses;
}

function commit(partition: FakeShardLog, shardHost: ShardHost<Input, string, Reply>): void {
  partition.highWatermark = partition.endOffset;
  shardHost.committed(partition.endOffset);
}

describe('a shard', () => {
  test('responds after the commit, and reads wait for the records that they have seen', () => {
    const partition = new FakeShardLog();
    const { shardHost, send } = host(partition);
    const written = send({ add: ['a', 'b'] });
    const read = send();
    expect([written, read]).toEqual([[], []]);
    commit(partition, shardHost);
    expect([written, read]).toEqual([['a b'], ['0:a 1:b']]);
  });

  test('serves only when everything it has loaded is committed', () => {
    const partition = new FakeShardLog();
    const first = host(partition);
    first.send({ add: ['a'] });
    first.send({ add: ['alien', 'b'] });
    first.shardHost.close();
    partition.elect();
    partition.isCold = true;
    const { shardHost, send, shard } = host(partition);
    expect(partition.pinned).toBe(1);
    partition.advance(0);
    expect([shard.words, partition.pinned, shard.led]).toEqual([['0:a', '2:b'], 0, undefined]);
    commit(partition, shardHost);
    expect(send()).toEqual(['0:a 2:b']);
  });

  test('briefly holds requests that arrive while it loads', () => {
    const partition = new FakeShardLog();
    host(partition).send({ add: ['a'] });
    partition.elect();
    const { shardHost, send } = host(partition);
    const late = send();
    partition.advance(499);
    const early = [send({ add: ['b'] }), send()];
    expect(late).toEqual([]);
    partition.advance(1);
    expect([late, ...early]).toEqual(Array(3).fill([Errors.COORDINATOR_LOAD_IN_PROGRESS]));
    const soon = [send({ add: ['c'] }), send()];
    commit(partition, shardHost);
    commit(partition, shardHost);
    expect(soon).toEqual([['0:a c'], ['0:a 1:c']]);
    send({ add: ['d'] });
    partition.elect();
    const deposed = host(partition);
    const waiting = deposed.send();
    deposed.shardHost.close();
    expect(waiting).toEqual([Errors.NOT_COORDINATOR]);
  });

  test('stays unavailable if it cannot decode a record', () => {
    const partition = new FakeShardLog();
    host(partition).send({ add: ['newer'] });
    partition.elect();
    partition.highWatermark = partition.endOffset;
    const { send, reported } = host(partition);
    expect(send()).toEqual([Errors.COORDINATOR_NOT_AVAILABLE]);
    expect(reported).toEqual(['it cannot load its state: a version of tomorrow']);
  });

  test.each([
    ['whose producer is fenced', Errors.INVALID_PRODUCER_EPOCH, Errors.INVALID_PRODUCER_EPOCH],
    ['that is over', Errors.INVALID_TXN_STATE, Errors.INVALID_TXN_STATE],
    ['whose predecessor is still completing', Errors.CONCURRENT_TRANSACTIONS, Errors.COORDINATOR_LOAD_IN_PROGRESS],
  ])('reports the append error of a transaction %s', (_, appendError, reported) => {
    const partition = new FakeShardLog();
    const { send } = host(partition);
    partition.appendError = appendError;
    expect(send({ add: ['a'] })).toEqual([reported]);
  });

  test.each(['NOT_ENOUGH_REPLICAS', 'KAFKA_STORAGE_ERROR'] as const)(
    'changes nothing when an append fails with %s',
    (name) => {
      const partition = new FakeShardLog();
      const { send, shard } = host(partition);
      partition.appendError = Errors[name];
      expect(send({ add: ['a'] })).toEqual([Errors.COORDINATOR_NOT_AVAILABLE]);
      partition.appendError = Errors.NONE;
      expect([send(), shard.words]).toEqual([[''], []]);
    },
  );

  test('fails all pending requests when its leadership ends', () => {
    const partition = new FakeShardLog();
    const { send } = host(partition);
    const waiting = send({ add: ['a'] });
    partition.appendError = Errors.NOT_LEADER_OR_FOLLOWER;
    expect(send({ add: ['b'] })).toEqual([Errors.NOT_COORDINATOR]);
    expect([waiting, send()]).toEqual([[Errors.NOT_COORDINATOR], [Errors.NOT_COORDINATOR]]);
  });

  test('times out a response, although the records may still commit', () => {
    const partition = new FakeShardLog();
    const { shardHost, send } = host(partition);
    const early = send({ add: ['a'] });
    partition.advance(3_000);
    const late = send({ add: ['b'] });
    partition.advance(2_000);
    expect([early, late]).toEqual([[Errors.COORDINATOR_NOT_AVAILABLE], []]);
    commit(partition, shardHost);
    expect([early, late]).toEqual([[Errors.COORDINATOR_NOT_AVAILABLE], ['0:a b']]);
    partition.advance(10_000);
    expect(partition.waitingTimers).toBe(0);
  });

  test('stops appending while the records of timed-out requests pile up, until they commit', () => {
    const partition = new FakeShardLog();
    const { shardHost, send } = host(partition);
    for (let retry = 0; retry < 100; retry++) {
      const response = send({ add: ['a'] });
      partition.advance(5_000);
      expect(response).toEqual([Errors.COORDINATOR_NOT_AVAILABLE]);
    }
    expect(partition.endOffset).toBe(10);
    commit(partition, shardHost);
    send({ add: ['b'] });
    expect(partition.endOffset).toBe(11);
  });

  test('checks its leadership before a response that must not be stale', () => {
    const partition = new FakeShardLog();
    const { shardHost, send } = host(partition);
    const [there, gone, written] = [send({ proven: true }), send({ proven: true }), send({ proven: true, add: ['a'] })];
    commit(partition, shardHost);
    expect([there, gone, written]).toEqual([[], [], ['a']]);
    partition.proofs[0]!(true);
    partition.proofs[1]!(false);
    expect([there, gone]).toEqual([[''], [Errors.NOT_COORDINATOR]]);
  });

  test('writes a long decision in several batches', () => {
    const partition = new FakeShardLog();
    partition.maxBytes = 100 + 3 * 41;
    const { shardHost, send } = host(partition);
    const response = send({ add: [...'abcdefgh'] });
    partition.advance(0);
    commit(partition, shardHost);
    expect([partition.batches.map((batch) => recordCountOf(batch)), response]).toEqual([
      [3, 3, 2],
      ['a b c d e f g h'],
    ]);
  });

  test('ticks until nothing is left to write, and backs off when an append fails', () => {
    const partition = new FakeShardLog();
    const { shardHost, shard } = host(partition);
    shard.due = 3;
    shardHost.imageChanged(undefined as never);
    partition.advance(0);
    expect([shard.due, partition.endOffset]).toEqual([0, 3 as Offset]);
    partition.appendError = Errors.NOT_ENOUGH_REPLICAS;
    shard.due = 1;
    shardHost.imageChanged(undefined as never);
    partition.advance(10);
    expect(shard.due).toBe(1);
    partition.appendError = Errors.NONE;
    shardHost.imageChanged(undefined as never);
    expect(shard.due).toBe(0);
  });

  test('survives a request whose handler throws', () => {
    const partition = new FakeShardLog();
    const { send } = host(partition);
    expect(send({ fails: true })).toEqual([Errors.UNKNOWN_SERVER_ERROR]);
    expect(send()).toEqual(['']);
  });
});
