import { describe, expect, test } from 'vitest';
import type { ConsumerOptions } from '../consumer.ts';
import { NonRetriableError } from '../non-retriable-error.ts';
import { startGroup } from '../testing/group-harness.ts';
import { Retrier, type RetrierHost } from './retrier.ts';
import type { RunOptions } from './run-options.ts';

const never = () => new Promise<void>(() => {});
const fail = () => Promise.reject(new Error('the database is down'));
const aborted = (signal: AbortSignal) => new Promise((resolve) => signal.addEventListener('abort', resolve));

async function start(partitions: number, records: number, own: Partial<ConsumerOptions> = {}) {
  const harness = await startGroup(partitions, records, { autoCommitIntervalMs: 100 });
  const [log] = harness.brokers.create('letters', 1);
  const letters = () =>
    log!.records.map(({ headers }) => Object.fromEntries(headers.map(([name, value]) => [name, String(value)])));
  const pause = (ms: number) => new Promise<void>((resolve) => harness.world.after(ms, resolve));
  const committed = () => harness.groups.committed.get('web-0') ?? 0;
  return { ...harness, consumer: harness.join(own), letters, pause, committed };
}

describe('the delays between attempts', () => {
  async function delaysOf(options: Omit<RunOptions, 'handle'>): Promise<number[]> {
    const { world, consumer } = await start(1, 1);
    const [starts, announced]: [number[], number[]] = [[], []];
    consumer.on('retry', ({ delayMs }) => announced.push(delayMs));
    const running = consumer.run({
      ...options,
      handle(_, { attempt }) {
        starts[attempt - 1] = world.now;
        return fail();
      },
    });
    await expect(world.settle(running)).rejects.toThrow('the database is down');
    expect(starts.slice(1).map((at, index) => Math.round(at - starts[index]!))).toEqual(announced);
    return announced;
  }

  test('follow the retry settings of the client by default', async () => {
    expect(await delaysOf({ retries: 6 })).toEqual([100, 200, 400, 800, 1000, 1000]);
  });

  test('double from initialMs to maxMs', async () => {
    const backoff = { initialMs: 1000, maxMs: 5000, jitter: 0 };
    expect(await delaysOf({ retries: 4, backoff })).toEqual([1000, 2000, 4000, 5000]);
  });

  test('vary by the jitter, stay below maxMs, and repeat with the seed', async () => {
    const options = { retries: 20, backoff: { initialMs: 1000, maxMs: 2000, jitter: 0.5 } };
    const [first, ...later] = await delaysOf(options);
    expect(Math.abs(first! - 1000)).toBeLessThanOrEqual(500);
    expect(later.filter((ms) => ms < 1000 || ms > 2000)).toEqual([]);
    expect(new Set(later).size).toBeGreaterThan(15);
    expect(await delaysOf(options)).toEqual([first, ...later]);
  });

  test.each(['close', 'a rebalance'])('do not hold up %s, and leave the record uncommitted', async (what) => {
    const { world, consumer, join, groups, letters } = await start(2, 2);
    let retries = 0;
    consumer.on('retry', () => retries++);
    const backoff = { initialMs: 200_000 };
    void consumer.run({ concurrency: 2, retries: 1, backoff, deadLetterTopic: 'letters', handle: fail });
    await world.until(() => retries === 2);
    const before = world.now;
    if (what === 'close') await world.settle(consumer.close());
    else expect(await world.settle(join().poll())).toMatchObject([{ offset: 0 }]);
    expect(world.now - before).toBeLessThan(5000);
    expect([Math.max(0, ...groups.committed.values()), letters()]).toEqual([0, []]);
  });
});

test('a NonRetriableError makes a dead letter at once, which names its class', async () => {
  class CardExpired extends NonRetriableError {
    override name = 'CardExpired';
  }
  const { world, consumer, letters, committed } = await start(1, 2);
  const handle: RunOptions['handle'] = ({ offset }) =>
    Promise.reject(offset === 0 ? new NonRetriableError('no such customer') : new CardExpired('in 2020'));
  void consumer.run({ retries: 5, deadLetterTopic: 'letters', handle });
  await world.until(() => committed() === 2);
  expect(letters()).toMatchObject([
    { 'x-attempts': '1', 'x-exception-class': 'NonRetriableError', 'x-original-group': 'billing' },
    { 'x-attempts': '1', 'x-exception-class': 'CardExpired' },
  ]);
});

describe('a handler that exceeds timeoutMs', () => {
  test.each(['returns when its signal aborts', 'returns later', 'never returns'])(
    'and %s has not processed its record',
    async (how) => {
      const { world, consumer, pause, committed } = await start(1, 3);
      const running = consumer.run({
        timeoutMs: 1000,
        handle({ offset }, context) {
          if (offset !== 1) return undefined;
          if (how === 'never returns') return never();
          return how === 'returns later' ? pause(5000) : aborted(context.signal);
        },
      });
      await expect(world.settle(running)).rejects.toMatchObject({ error: 'REQUEST_TIMED_OUT', record: { offset: 1 } });
      await world.sleep(10_000);
      await world.settle(consumer.close());
      expect(committed()).toBe(1);
    },
  );

  test('does not overlap its retry or the next record if it obeys its signal', async () => {
    const { world, consumer, pause, letters, committed } = await start(1, 2);
    const events: string[] = [];
    void consumer.run({
      timeoutMs: 1000,
      retries: 1,
      deadLetterTopic: 'letters',
      async handle({ offset }, { signal, attempt }) {
        events.push(`${offset}.${attempt} begins`);
        if (offset === 0) await aborted(signal).then(() => pause(800));
        events.push(`${offset}.${attempt} ends`);
      },
    });
    await world.until(() => committed() === 2);
    expect(events.join(', ')).toBe('0.1 begins, 0.1 ends, 0.2 begins, 0.2 ends, 1.1 begins, 1.1 ends');
    expect(letters()).toMatchObject([{ 'x-attempts': '2', 'x-exception-message': expect.stringContaining('1000 ms') }]);
  });

  test('and hangs is committed only after its dead letter is written', async () => {
    const { world, consumer, letters, committed } = await start(1, 3);
    void consumer.run({ timeoutMs: 1000, deadLetterTopic: 'letters', handle: ({ offset }) => offset === 0 && never() });
    await world.until(() => committed() > 0);
    expect(letters()).toMatchObject([{ 'x-original-offset': '0' }]);
    await world.until(() => committed() === 3);
  });
});

describe("a handler's signal", () => {
  test('aborts when close runs out of time, and a handler that then returns has not finished', async () => {
    const { world, consumer, committed } = await start(1, 3);
    let signal: AbortSignal | undefined;
    const running = consumer.run({
      handle({ offset }, context) {
        if (offset === 1) signal = context.signal;
        return signal && aborted(signal);
      },
    });
    await world.until(() => signal !== undefined);
    const closing = consumer.close({ timeoutMs: 4000 });
    await world.sleep(2000);
    expect(signal!.aborted).toBe(false);
    await world.settle(Promise.all([closing, running]));
    expect([signal!.reason.message, committed()]).toEqual([expect.stringContaining('close() has run out of time'), 1]);
  });

  // The last commit of `close` usually begins before the handler returns, so only the outcome shows this.
  test('leaves the record unfinished if the handler returns because of it', async () => {
    const retrier = new Retrier<undefined>(
      { session: undefined } as RetrierHost,
      {},
      {
        call: (_, { signal }) => aborted(signal),
        recordsOf: () => [],
        isHeld: () => true,
        isLost: () => false,
        isEnding: () => true,
      },
    );
    const outcome = retrier.process(undefined);
    retrier.interrupt(new Error('close() has run out of time'));
    expect(await outcome).toBe('unfinished');
  });

  test.each(['at once', 'afterward'])('aborts when the partition is lost, if it is read %s', async (when) => {
    const { world, consumer, groups, letters, committed } = await start(1, 2);
    const lost = Promise.withResolvers<void>();
    const reasons: unknown[] = [];
    let calls = 0;
    void consumer.run({
      deadLetterTopic: 'letters',
      async handle(_, context) {
        if (++calls > 1) return;
        await (when === 'at once' ? aborted(context.signal) : lost.promise);
        reasons.push(context.signal.reason.error);
        context.signal.throwIfAborted();
      },
    });
    await world.until(() => calls === 1);
    groups.remove([...groups.members.keys()][0]!);
    await world.sleep(10_000);
    lost.resolve();
    await world.until(() => committed() === 2);
    expect([reasons, calls, letters()]).toEqual([['UNKNOWN_MEMBER_ID'], 3, []]);
  });

  test('does not abort in an orderly rebalance, which waits for the handler', async () => {
    const { world, consumer, join, pause, groups } = await start(2, 2);
    const signals: AbortSignal[] = [];
    void consumer.run({ concurrency: 2, handle: (_, { signal }) => signals.push(signal) && pause(20_000) });
    await world.until(() => signals.length === 2);
    expect(await world.settle(join().poll({ timeoutMs: 30_000 }))).toEqual([]);
    expect([signals.map(({ aborted }) => aborted), [...groups.committed.values()]]).toEqual([
      [false, false],
      [1, 1],
    ]);
  });
});

test.each<[object, string]>([
  [{ timeoutMs: 0 }, 'timeoutMs=0'],
  [{ timeoutMs: '5' }, 'timeoutMs="5" is a string'],
  [{ backoff: 1000 }, 'write { initialMs, maxMs, jitter }'],
  [{ backoff: { jitter: '0.5' } }, 'run() with backoff.jitter="0.5" is a string'],
  [{ backoff: { jitter: 2 } }, 'backoff.jitter=2'],
  [{ backoff: { initialMs: -1 } }, 'backoff.initialMs=-1'],
  [{ backoff: { initalMs: 5 } }, 'did you mean initialMs?'],
  [{ deadLetterTopic: { name: 'letters' } }, "pass a topic's name"],
  [{ handleBatch() {} }, 'no transactionalId'],
  [{ transactionalId: undefined }, 'transactionalId=undefined'],
  [{ transactionalId: '' }, 'pass a name'],
  [{ transactionalId: 'a', handleBatch() {} }, 'remove one of them'],
  [{ transactionalId: 'a', concurrency: 4 }, 'one handler at a time'],
  [{ transactionalId: 'a', producer: { acks: '1' } }, 'acks=1'],
])('run rejects %j, and can be called again', async (options, message) => {
  const { world, consumer, committed } = await start(1, 1);
  expect(() => consumer.run({ handle() {}, ...options })).toThrow(message);
  void consumer.run({ handle() {} });
  await world.until(() => committed() === 1);
});
