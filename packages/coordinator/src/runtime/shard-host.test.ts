import { Errors, type Instant, type Logger, type Offset, type Timestamp } from '@moldau/core';
import { recordCountOf } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import type { Caller, CoordinatorDecision, CoordinatorShard, Moment, ShardEntry } from './coordinator-shard.ts';
import { ShardHost } from './shard-host.ts';
import { TrialPartition } from './trial-partition.ts';

type Input = { readonly caller: Caller; readonly add?: string[]; readonly proven?: boolean; readonly fails?: boolean };
type Reply = { readonly words: string };

/** Keeps words. At its deadline it writes `due` as often as wanted. */
class Words implements CoordinatorShard<Input, string, Reply> {
  words: string[] = [];
  due = 0;
  led: Moment | undefined;

  decide({ caller, add = [], proven = false, fails }: Input): CoordinatorDecision<string, Reply> {
    if (fails) throw new Error('planted');
    const reply = { words: [...this.words, ...add].join(' ') };
    return { records: add, whenCommitted: [{ type: 'response', caller, reply, proven }] };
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

function host(partition: TrialPartition, shard = new Words()) {
  const told: string[] = [];
  const tell = (message: string) => told.push(message);
  const logger = { info: tell, warn: tell, error: tell, debug: tell } as unknown as Logger;
  const environment = { format, logger, compression: 'none', bytesPerRead: 1_000, commitTimeoutMs: 5_000 } as const;
  const { clock, timers } = partition;
  const made = new ShardHost(shard, partition, { ...environment, clock, timers, retentionTime: () => 0 as Timestamp });
  made.load(() => {});
  return { made, shard, told, ask: (input: Omit<Input, 'caller'> = {}) => asking(made, input) };
}

/** The answers so far: one at most. */
function asking(made: ShardHost<Input, string, Reply>, input: Omit<Input, 'caller'>): (string | number)[] {
  const answers: (string | number)[] = [];
  made.submit(
    (caller) => ({ ...input, caller }),
    (reply) => answers.push(typeof reply === 'number' ? reply : reply.words),
  );
  return answers;
}

function commit(partition: TrialPartition, made: ShardHost<Input, string, Reply>): void {
  partition.highWatermark = partition.endOffset;
  made.committed(partition.endOffset);
}

describe('a shard', () => {
  test('answers when its records are committed, and reads wait for what they have seen', () => {
    const partition = new TrialPartition();
    const { made, ask } = host(partition);
    const written = ask({ add: ['a', 'b'] });
    const read = ask();
    expect([written, read]).toEqual([[], []]);
    commit(partition, made);
    expect([written, read]).toEqual([['a b'], ['0:a 1:b']]);
  });

  test('serves only when everything it has loaded is committed', () => {
    const partition = new TrialPartition();
    const first = host(partition);
    first.ask({ add: ['a'] });
    first.ask({ add: ['alien', 'b'] });
    first.made.close();
    partition.elect();
    partition.isCold = true;
    const { made, ask, shard } = host(partition);
    expect(partition.pinned).toBe(1);
    partition.pass(0);
    expect([shard.words, partition.pinned, shard.led]).toEqual([['0:a', '2:b'], 0, undefined]);
    commit(partition, made);
    expect(ask()).toEqual(['0:a 2:b']);
  });

  test('lets those wait a moment who come while it loads', () => {
    const partition = new TrialPartition();
    host(partition).ask({ add: ['a'] });
    partition.elect();
    const { made, ask } = host(partition);
    const late = ask();
    partition.pass(499);
    const early = [ask({ add: ['b'] }), ask()];
    expect(late).toEqual([]);
    partition.pass(1);
    expect([late, ...early]).toEqual(Array(3).fill([Errors.COORDINATOR_LOAD_IN_PROGRESS]));
    const soon = [ask({ add: ['c'] }), ask()];
    commit(partition, made);
    commit(partition, made);
    expect(soon).toEqual([['0:a c'], ['0:a 1:c']]);
    ask({ add: ['d'] });
    partition.elect();
    const deposed = host(partition);
    const waiting = deposed.ask();
    deposed.made.close();
    expect(waiting).toEqual([Errors.NOT_COORDINATOR]);
  });

  test('answers nothing from a state that it only half understands', () => {
    const partition = new TrialPartition();
    host(partition).ask({ add: ['newer'] });
    partition.elect();
    partition.highWatermark = partition.endOffset;
    const { ask, told } = host(partition);
    expect(ask()).toEqual([Errors.COORDINATOR_NOT_AVAILABLE]);
    expect(told).toEqual(['a coordinator cannot load its state, and answers nothing']);
  });

  test.each([
    ['whose producer is fenced', Errors.INVALID_PRODUCER_EPOCH, Errors.INVALID_PRODUCER_EPOCH],
    ['that is over', Errors.INVALID_TXN_STATE, Errors.INVALID_TXN_STATE],
    ['whose predecessor still ends', Errors.CONCURRENT_TRANSACTIONS, Errors.COORDINATOR_LOAD_IN_PROGRESS],
  ])('for a transaction %s says so', (_, refusal, told) => {
    const partition = new TrialPartition();
    const { ask } = host(partition);
    partition.refusal = refusal;
    expect(ask({ add: ['a'] })).toEqual([told]);
  });

  test('changes nothing when the log takes no records', () => {
    const partition = new TrialPartition();
    const { ask, shard } = host(partition);
    partition.refusal = Errors.NOT_ENOUGH_REPLICAS;
    expect(ask({ add: ['a'] })).toEqual([Errors.COORDINATOR_NOT_AVAILABLE]);
    partition.refusal = Errors.NONE;
    expect([ask(), shard.words]).toEqual([[''], []]);
  });

  test('ends with its leadership, and tells all that wait', () => {
    const partition = new TrialPartition();
    const { ask } = host(partition);
    const waiting = ask({ add: ['a'] });
    partition.refusal = Errors.NOT_LEADER_OR_FOLLOWER;
    expect(ask({ add: ['b'] })).toEqual([Errors.NOT_COORDINATOR]);
    expect([waiting, ask()]).toEqual([[Errors.NOT_COORDINATOR], [Errors.NOT_COORDINATOR]]);
  });

  test('gives up waiting for replicas, though the records may yet count', () => {
    const partition = new TrialPartition();
    const { made, ask } = host(partition);
    const early = ask({ add: ['a'] });
    partition.pass(3_000);
    const late = ask({ add: ['b'] });
    partition.pass(2_000);
    expect([early, late]).toEqual([[Errors.COORDINATOR_NOT_AVAILABLE], []]);
    commit(partition, made);
    expect([early, late]).toEqual([[Errors.COORDINATOR_NOT_AVAILABLE], ['0:a b']]);
    partition.pass(10_000);
    expect(partition.waitingTimers).toBe(0);
  });

  test('proves that it leads before an answer that old memory must not give', () => {
    const partition = new TrialPartition();
    const { made, ask } = host(partition);
    const [there, gone, written] = [ask({ proven: true }), ask({ proven: true }), ask({ proven: true, add: ['a'] })];
    commit(partition, made);
    expect([there, gone, written]).toEqual([[], [], ['a']]);
    partition.proofs[0]!(true);
    partition.proofs[1]!(false);
    expect([there, gone]).toEqual([[''], [Errors.NOT_COORDINATOR]]);
  });

  test('writes a long decision in several batches', () => {
    const partition = new TrialPartition();
    partition.maxBytes = 100 + 3 * 41;
    const { made, ask } = host(partition);
    const answer = ask({ add: [...'abcdefgh'] });
    partition.pass(0);
    commit(partition, made);
    expect([partition.batches.map((batch) => recordCountOf(batch)), answer]).toEqual([[3, 3, 2], ['a b c d e f g h']]);
  });

  test('ticks until nothing is left to write, and rests when the log takes nothing', () => {
    const partition = new TrialPartition();
    const { made, shard } = host(partition);
    shard.due = 3;
    made.imageChanged(undefined as never);
    partition.pass(0);
    expect([shard.due, partition.endOffset]).toEqual([0, 3 as Offset]);
    partition.refusal = Errors.NOT_ENOUGH_REPLICAS;
    shard.due = 1;
    made.imageChanged(undefined as never);
    partition.pass(10);
    expect(shard.due).toBe(1);
    partition.refusal = Errors.NONE;
    made.imageChanged(undefined as never);
    expect(shard.due).toBe(0);
  });

  test('outlives a request that breaks it', () => {
    const partition = new TrialPartition();
    const { ask } = host(partition);
    expect(ask({ fails: true })).toEqual([Errors.UNKNOWN_SERVER_ERROR]);
    expect(ask()).toEqual(['']);
  });
});
