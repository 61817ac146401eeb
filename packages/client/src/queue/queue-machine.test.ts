import { clientConfiguration, Errors, type Instant, type MoldauError, type Timestamp } from '@moldau/core';
import { encodeBatch, filterRecords } from '@moldau/records';
import { messages } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { EMPTY_VIEW } from '../cluster/cluster-view.ts';
import { AckType } from './acknowledgement.ts';
import type { QueueEffect, QueueInput } from './queue-effects.ts';
import { QueueMachine } from './queue-machine.ts';
import type { Lock } from './queue-partition.ts';

const { ConsumeResponse, AcquiredRange } = messages.client;
const topicId = Buffer.alloc(16, 7);
const SETTINGS = {
  lockMs: 30_000,
  mayRenew: true,
  deliveryCountLimit: 5,
  deadLetterTopic: 'dlq.mail',
  backoffMs: 0,
  backoffMaxMs: 0,
  backoffJitter: '',
};
const DROPPED = messages.client.DroppedPartition.create({ topicId, partition: 0 });
const BATCH = encodeBatch({
  records: Array.from({ length: 10 }, (_, index) => ({ timestamp: 0 as Timestamp, value: Buffer.from(`${index}`) })),
});

type Effect<Type> = Extract<QueueEffect, { type: Type }>;

/** A worker's machine whose brokers are scripted. Broker N leads partition N, and responds to empty requests by itself. */
class Worker {
  readonly machine = new QueueMachine(
    clientConfiguration({ bootstrapServers: ['a:1'] }, []),
    {
      group: 'mail',
      memberId: 'm',
      topics: ['orders'],
    },
    { next: () => 0.5 },
  );
  readonly effects: QueueEffect[] = [];
  readonly silent = new Set<number>();
  readonly #connections = new Map<number, number>();
  now = 0;
  settings = SETTINGS;

  constructor(partitions: number, slots: number, settings = SETTINGS) {
    this.settings = settings;
    const numbers = [...Array(partitions).keys()];
    this.lead(numbers.map((leader) => ({ leader, leaderEpoch: 0 })));
    this.handle({ type: 'assign', partitions: numbers.map((partition) => ({ topic: 'orders', topicId, partition })) });
    this.handle({ type: 'begin', prefetch: 0, needsDeadLetterTopic: true });
    this.handle({ type: 'want', count: slots });
    this.advance(0);
  }

  lead(partitions: { leader: number; leaderEpoch: number }[]): void {
    const brokers = new Map([0, 1, 2].map((id) => [id, `broker:${id}`]));
    this.handle({
      type: 'metadata',
      view: { ...EMPTY_VIEW, brokers, topics: new Map([['orders', { id: topicId, partitions }]]) },
    });
  }

  handle(input: QueueInput): void {
    this.machine.handle(input, this.now as Instant);
    const effects = this.machine.takeEffects();
    for (const effect of effects) this.effects.push(effect);
    for (const effect of effects) {
      if (effect.type === 'connect') this.#connections.set(Number(effect.address.slice(-1)), effect.connection);
      if (effect.type === 'confirm') effect.confirm(effect.error);
      if (effect.type !== 'send' || effect.message.acknowledgements.length > 0 || effect.message.correlation === 0)
        continue;
      const [broker] = [...this.#connections].find(([, connection]) => connection === effect.connection)!;
      if (!this.silent.has(broker))
        this.respond(broker, { correlation: effect.message.correlation, settings: this.settings });
    }
  }

  advance(ms: number): void {
    const end = this.now + ms;
    for (let ticks = 0; (this.machine.nextDeadline() ?? Infinity) <= end; ticks++) {
      expect(ticks).toBeLessThan(10_000);
      this.now = Math.max(this.now, this.machine.nextDeadline()!);
      this.handle({ type: 'tick' });
    }
    this.now = end;
  }

  respond(broker: number, fields: Partial<messages.client.ConsumeResponse>): void {
    this.handle({
      type: 'response',
      connection: this.#connections.get(broker)!,
      message: ConsumeResponse.create(fields),
    });
  }

  breakStream(broker: number): void {
    this.handle({ type: 'closed', connection: this.#connections.get(broker)!, end: { kind: 'cancelled' } });
  }

  deliver(
    broker: number,
    range: Partial<messages.client.AcquiredRange>,
    { partition = broker, records = BATCH } = {},
  ): void {
    const acquired = [AcquiredRange.create({ deliveryCount: 1, ...range })];
    this.respond(broker, { deliveries: [{ topicId, partition, stateId: 'state', acquired, records }] });
    this.advance(0);
  }

  all<Type extends QueueEffect['type']>(type: Type): Effect<Type>[] {
    return this.effects.filter((effect): effect is Effect<Type> => effect.type === type);
  }

  get jobs(): Lock[] {
    return this.all('start').map(({ lock }) => lock);
  }

  sentTo(broker: number): Effect<'send'>['message'][] {
    return this.all('send')
      .filter(({ connection }) => connection === this.#connections.get(broker))
      .map(({ message }) => message);
  }

  /** The acknowledgements on the broker's current stream, as `[type, first offset, last offset]`. */
  acknowledged(broker: number): number[][] {
    return this.sentTo(broker).flatMap(({ acknowledgements }) =>
      acknowledgements.map(({ type, firstOffset, lastOffset }) => [type, firstOffset, lastOffset]),
    );
  }

  /** Responds to the last request with acknowledgements. */
  decide(broker: number, ...errors: number[]): void {
    const { correlation, acknowledgements } = this.sentTo(broker).findLast((sent) => sent.acknowledgements.length > 0)!;
    this.respond(broker, {
      correlation,
      acknowledgementErrors: acknowledgements.map((_, index) => errors[index] ?? 0),
    });
    this.advance(0);
  }

  /** Accepts jobs, and returns the list that receives the name of each one's error, or `ok`. */
  accept(jobs: readonly Lock[]): string[] {
    const outcomes: string[] = [];
    for (const [index, lock] of jobs.entries()) {
      const confirm = (error: MoldauError | undefined) => {
        outcomes[index] = error?.error ?? 'ok';
      };
      this.handle({ type: 'settle', lock, decision: { type: AckType.accept }, confirm });
    }
    this.advance(0);
    return outcomes;
  }
}

test('without a dead-letter topic no partition is listed, so the start offset stays open', () => {
  const worker = new Worker(1, 4, { ...SETTINGS, deadLetterTopic: '' });
  worker.advance(2000);
  expect(worker.all('failed').map(({ error }) => error.message)).toEqual([expect.stringContaining('discardFailed')]);
  expect(worker.sentTo(0).filter(({ partitions, deliveryLimit }) => partitions || deliveryLimit)).toEqual([]);
});

test('a leader that learns late of the dead-letter topic delays the start, and does not fail it', () => {
  const worker = new Worker(1, 4, { ...SETTINGS, deadLetterTopic: '' });
  worker.advance(500);
  worker.settings = SETTINGS;
  worker.advance(5000);
  expect([worker.all('failed'), worker.sentTo(0).at(-1)!.deliveryLimit]).toEqual([[], 4]);
});

test('only acquired records start, and those that compaction has removed are reported as gaps', () => {
  const worker = new Worker(1, 8);
  const records = filterRecords(BATCH, 0, (offset) => offset !== 3 && offset !== 4);
  worker.deliver(0, { firstOffset: 2, lastOffset: 6 }, { records });
  expect(worker.jobs.map(({ record }) => String(record.value))).toEqual(['2', '5', '6']);
  expect(worker.acknowledged(0)).toEqual([[AckType.gap, 3, 4]]);
});

test('the records of a damaged batch are released, never reported as gaps', () => {
  const worker = new Worker(1, 8);
  worker.deliver(0, { firstOffset: 0, lastOffset: 4 }, { records: Buffer.from(BATCH).fill(1, BATCH.length - 3) });
  expect([worker.jobs, worker.acknowledged(0), worker.all('unreadable').length]).toEqual([
    [],
    [[AckType.release, 0, 4]],
    1,
  ]);
});

test('a record beyond the free slots is returned uncounted', () => {
  const worker = new Worker(2, 1);
  worker.deliver(0, {});
  worker.deliver(1, {});
  expect([worker.jobs.length, worker.acknowledged(1)]).toEqual([1, [[AckType.return, 0, 0]]]);
});

test('neighbors share one range, and one lost lock does not fail the others', () => {
  const worker = new Worker(1, 3);
  worker.deliver(0, { lastOffset: 2 });
  const outcomes = worker.accept(worker.jobs);
  expect([worker.acknowledged(0), outcomes]).toEqual([[[AckType.accept, 0, 2]], []]);
  worker.decide(0, Errors.INVALID_RECORD_STATE);
  worker.decide(0, 0, Errors.INVALID_RECORD_STATE, 0);
  expect(outcomes).toEqual(['ok', 'INVALID_RECORD_STATE', 'ok']);
});

test('a lock is renewed after each third of its duration, and lost if no broker confirms that', () => {
  const worker = new Worker(1, 1);
  worker.deliver(0, {});
  worker.advance(9999);
  expect(worker.acknowledged(0)).toEqual([]);
  worker.advance(1);
  worker.decide(0);
  worker.advance(29_999);
  expect([worker.acknowledged(0).length, worker.all('lost')]).toEqual([2, []]);
  worker.advance(1);
  expect(worker.all('lost').map(({ error }) => error.message)).toEqual([expect.stringContaining('event loop')]);
});

test('a new leader gets the renewals and the undecided acknowledgements at once, although the old one is only silent', () => {
  const worker = new Worker(1, 2);
  worker.deliver(0, { lastOffset: 1, recordLeaderEpoch: 4 });
  worker.silent.add(0);
  const outcomes = worker.accept([worker.jobs[0]!]);
  const refreshes = worker.all('refresh-metadata').length;
  worker.advance(2000);
  expect(worker.all('refresh-metadata').length).toBeGreaterThan(refreshes);
  worker.lead([{ leader: 1, leaderEpoch: 1 }]);
  worker.advance(0);
  expect(worker.acknowledged(1)).toEqual([
    [AckType.renew, 1, 1],
    [AckType.accept, 0, 0],
  ]);
  expect(worker.sentTo(1)[0]).toMatchObject({
    group: 'mail',
    acknowledgements: [{ stateId: 'state', deliveryCount: 1, recordLeaderEpoch: 4 }],
  });
  worker.decide(0, Errors.INVALID_RECORD_STATE);
  worker.decide(1);
  expect(outcomes).toEqual(['ok']);
});

test.each([
  [60_000, 'INVALID_RECORD_STATE'],
  [0, 'ok'],
])(
  'a repeated release with a delay of %i ms, whose lock the new leader does not know, ends with %s',
  (delayMs, expected) => {
    const worker = new Worker(1, 1);
    worker.deliver(0, {});
    const outcomes: string[] = [];
    const confirm = (error: MoldauError | undefined) => void outcomes.push(error?.error ?? 'ok');
    worker.handle({ type: 'settle', lock: worker.jobs[0]!, decision: { type: AckType.release, delayMs }, confirm });
    worker.advance(0);
    worker.lead([{ leader: 1, leaderEpoch: 1 }]);
    worker.advance(0);
    worker.decide(1, Errors.INVALID_RECORD_STATE);
    expect(outcomes).toEqual([expected]);
  },
);

test('locks are renewed on a new stream to the same leader', () => {
  const worker = new Worker(1, 1);
  worker.deliver(0, {});
  worker.breakStream(0);
  worker.advance(1000);
  expect([worker.all('connect').length, worker.acknowledged(0)]).toEqual([2, [[AckType.renew, 0, 0]]]);
});

test('a running job is not started again when its record is delivered again, and acknowledges the new delivery', () => {
  const worker = new Worker(1, 2);
  worker.deliver(0, {});
  worker.deliver(0, { deliveryCount: 2 });
  worker.accept(worker.jobs);
  expect(worker.sentTo(0).flatMap(({ acknowledgements }) => acknowledgements)).toMatchObject([
    { type: AckType.accept, deliveryCount: 2 },
  ]);
});

test('an acknowledgement is retried while the coordinator is away, and fails after the timeout', () => {
  const worker = new Worker(1, 1);
  worker.deliver(0, {});
  const outcomes = worker.accept(worker.jobs);
  for (let second = 0; second < 60; second++) {
    expect(outcomes).toEqual([]);
    worker.decide(0, Errors.COORDINATOR_NOT_AVAILABLE);
    worker.advance(1000);
  }
  worker.decide(0, Errors.COORDINATOR_NOT_AVAILABLE);
  expect(outcomes).toEqual(['REQUEST_TIMED_OUT']);
});

test('a suspect record starts only after every leader knows of it, and a second one is back', () => {
  const worker = new Worker(2, 4);
  worker.silent.add(1);
  worker.deliver(0, { suspect: true, deliveryCount: 3 });
  const barrier = worker.sentTo(1).at(-1)!;
  expect([worker.jobs, barrier.holdsSuspect]).toEqual([[], true]);
  worker.deliver(1, { suspect: true, deliveryCount: 3 });
  worker.respond(1, { correlation: barrier.correlation });
  expect([worker.jobs, worker.acknowledged(1)]).toEqual([[], [[AckType.return, 0, 0]]]);
  worker.decide(1);
  expect(worker.jobs.map(({ partition }) => partition.partition)).toEqual([0]);
  worker.accept(worker.jobs);
  expect(worker.sentTo(1).at(-1)!.holdsSuspect).toBe(false);
});

test('a worker is quiet only when a record that was on its way has been returned', () => {
  const worker = new Worker(1, 4);
  worker.silent.add(0);
  worker.handle({ type: 'end' });
  worker.advance(0);
  const { correlation, deliveryLimit } = worker.sentTo(0).at(-1)!;
  worker.deliver(0, {});
  worker.respond(0, { correlation });
  worker.advance(0);
  expect([deliveryLimit, worker.jobs, worker.all('quiet')]).toEqual([0, [], []]);
  worker.decide(0);
  expect(worker.all('quiet')).not.toEqual([]);
});

test('a partition is served as soon as its new leader responds', () => {
  const worker = new Worker(2, 1);
  worker.respond(0, { dropped: [{ ...DROPPED, error: Errors.NOT_LEADER_OR_FOLLOWER, leader: 1, leaderEpoch: 1 }] });
  worker.advance(0);
  expect(worker.machine.unserved(worker.now as Instant)).toEqual([]);
});

test('a partition is unserved while its leader keeps dropping it, and not for long after that', () => {
  const worker = new Worker(1, 1);
  const unserved = () => worker.machine.unserved(worker.now as Instant);
  for (let failures = 1; failures <= 60; failures++) {
    worker.respond(0, { dropped: [{ ...DROPPED, error: Errors.KAFKA_STORAGE_ERROR, leader: -1, leaderEpoch: -1 }] });
    worker.advance(Math.min(20 * failures, 1000) + 100);
    expect(unserved()).toEqual([{ topic: 'orders', partition: 0 }]);
  }
  worker.advance(500);
  expect(unserved()).toEqual([]);
});
