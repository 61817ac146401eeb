import { type Codec, json, NonRetriableError, nullable, text, topic } from '@moldau/client';
import { partitionOfKey } from '@moldau/client/internal';
import { redrivenRecord } from '@moldau/core';
import { describe, expect, expectTypeOf, test } from 'vitest';
import {
  StepError,
  type Stream,
  type TestDriver,
  type TestDriverOptions,
  type Topology,
  testDriver,
  topology,
} from './index.ts';

const NOW = Date.UTC(2026, 0);
const numbers = topic('numbers', { key: nullable(text), value: json<number>() });
const out = topic('out', { key: nullable(text), value: json<unknown>() });
const sum = { state: json<number>(), initial: () => 0, add: (total: number, value: number) => total + value };
type Steps = (input: Stream<string | null, number>, app: Topology) => Pick<Stream<string | null, unknown>, 'to'>;

function define(steps: Steps): Topology {
  const app = topology('app');
  steps(app.stream(numbers), app).to(out);
  return app;
}

const drive = (steps: Steps, options: TestDriverOptions = {}) => testDriver(define(steps), { now: NOW, ...options });
const values = (driver: TestDriver) => driver.read(out).map(({ value }) => value);
const records = (...all: number[]) => all.map((value) => ({ key: 'a', value }));
const at = (...times: number[]) => times.map((timestamp) => ({ key: 'a', value: 1, timestamp }));
const letters = (driver: TestDriver, name = 'failed') =>
  driver.read(name).map(({ headers }) => Object.fromEntries(headers.map(([header, value]) => [header, String(value)])));
const rejectThree = (value: number) => {
  if (value === 3) throw new Error('three');
  return value;
};

describe('steps', () => {
  test('a result has the key, the time and the headers of its input, and its type', async () => {
    const driver = drive((input) => {
      const texts = input
        .keyBy('parity', (value) => `${value % 2}`)
        .aggregate('sum', sum)
        .map(String);
      expectTypeOf(texts).toEqualTypeOf<Stream<string, string>>();
      // @ts-expect-error A topic of numbers does not accept strings.
      void (() => texts.to(numbers));
      return texts;
    });
    await driver.send(numbers, records(1, 2));
    await driver.restart();
    await driver.send(numbers, { value: 3, timestamp: 7, headers: { trace: 't' } });
    expect(values(driver)).toEqual(['1', '2', '4']);
    expect(driver.read(out)[2]).toMatchObject({ key: '1', timestamp: 7, headers: [['trace', Buffer.from('t')]] });
  });

  test('distinct forgets a key after its time', async () => {
    const driver = drive((input) => input.distinct('seen', { forMs: 10 }).map((_, { time }) => time));
    await driver.send(numbers, at(100, 109, 50, 110, 119));
    expect(values(driver)).toEqual([100, 110]);
  });

  test('a timer fires before a later record of its key, however many are due', async () => {
    const driver = drive((input) =>
      input.process('silence', {
        state: json<true>(),
        handle: (_, { time }) => ({ state: true, timerAt: time + 5000 }),
        onTimer: ({ key }) => ({ state: null, output: [key] }),
      }),
    );
    const keys = Array.from({ length: 1000 }, (_, index) => `k${index}`);
    await driver.send(
      numbers,
      keys.map((key, timestamp) => ({ key, value: 1, timestamp })),
    );
    await driver.restart();
    await driver.send(numbers, { key: 'k999', value: 1, timestamp: 9000 });
    expect(values(driver).sort()).toEqual(keys.sort());
  });

  test('an update of a session covers the sessions that its record connects', async () => {
    const options = { ...sum, gapMs: 10, graceMs: 50, merge: sum.add, emit: 'updates' } as const;
    const driver = drive((input) => input.window('visits', options).map((w) => `${w.start}-${w.end}: ${w.value}`));
    await driver.send(numbers, at(100, 120, 110, 500));
    expect(values(driver)).toEqual(['100-100: 1', '120-120: 1', '100-120: 3', '500-500: 1']);
  });

  test('a table join sees updates and deletions, also after a restart', async () => {
    const names = topic('names', { key: text, value: text });
    const driver = drive((input) =>
      input.joinTable('named', names, (value, name) => `${name} ${value}`, { left: true }),
    );
    for (const name of ['one', 'two', null]) {
      await driver.producer.send({ topic: 'names', key: 'a', value: name });
      await driver.restart();
      await driver.send(numbers, records(1));
    }
    expect(values(driver)).toEqual(['one 1', 'two 1', 'undefined 1']);
    const partitioned = drive((input) => input.joinTable('named', names, String), { partitions: 2 });
    const both = [0, 1].map((partition) => ({ key: 'a', value: 1, partition }));
    await expect(partitioned.send(numbers, both)).rejects.toThrow(/not co-partitioned.*use keyBy/);
  });

  test('async calls overlap up to their limit, are retried, and keep their order', async () => {
    let [running, most] = [0, 0];
    const call = async (value: number, { attempt }: { attempt: number }) => {
      most = Math.max(most, ++running);
      for (let turns = 10 - value; turns > 0; turns--) await new Promise(setImmediate);
      running--;
      if (value === 4) throw new NonRetriableError('four');
      return attempt < 3 ? rejectThree(value) : value;
    };
    const driver = drive((input) => input.mapAsync(call, { concurrency: 3, retries: 2 }), {
      deadLetterTopic: 'failed',
    });
    await driver.send(numbers, records(1, 2, 3, 4, 5, 6));
    expect([values(driver), most]).toEqual([[1, 2, 3, 5, 6], 3]);
    expect(letters(driver)).toMatchObject([{ 'x-original-offset': '3', 'x-attempts': '1' }]);
  });
});

describe('outputs', () => {
  test('get a key and headers without a repartition', async () => {
    const app = topology('app');
    const keyed = topic('keyed', { key: json<number>(), value: json<number>() });
    app
      .stream(numbers)
      .to(keyed, { key: (value) => value * 2, headers: (_, { key }) => ({ from: key, trace: 'new' }) });
    // @ts-expect-error The topic's keys are numbers.
    void (() => app.stream(numbers).to(keyed, { key: (value) => `${value}` }));
    const driver = testDriver(app);
    await driver.send(numbers, { key: 'a', value: 2, headers: { kept: 'yes', trace: 'old' } });
    expect(driver.read(keyed)).toMatchObject([{ key: 4, value: 2 }]);
    expect(letters(driver, 'keyed')).toEqual([{ kept: 'yes', from: 'a', trace: 'new' }]);
  });

  test('fail with a message if their headers are malformed', async () => {
    const app = topology('app');
    app.stream(numbers).to(out, { headers: () => new Map() as never });
    await expect(testDriver(app).send(numbers, records(1))).rejects.toThrow(
      'instead of an object or an array of pairs',
    );
  });

  test('have the types of their steps', () => {
    const input = topology('app').stream(numbers);
    expectTypeOf(input.aggregate('sum', sum)).toEqualTypeOf<Stream<string | null, number>>();
    const resets = input.aggregate('resets', { ...sum, add: (total, value) => (value === 0 ? null : total + value) });
    expectTypeOf(resets).toEqualTypeOf<Stream<string | null, number | null>>();
    const shapes = input.process('shapes', {
      state: text,
      handle(value) {
        if (value > 0) return { output: [{ kind: 'up' as const, by: value }] };
        return { state: '', output: [{ kind: 'down' as const, reason: 'none' }] };
      },
    });
    shapes.map((event) => (event.kind === 'up' ? event.by.toFixed() : event.reason.trim()));
    const mixed = input.process('mixed', {
      state: text,
      handle: (value) => (value > 0 ? { output: [value] } : { output: ['none'] }),
    });
    expectTypeOf(mixed).toEqualTypeOf<Stream<string | null, number | string>>();
    expectTypeOf(input.map(String).keyBy('k', String, { value: json() })).toEqualTypeOf<Stream<string, string>>();
  });
});

describe('calendar windows', () => {
  test.each([
    [{ period: 'day', timeZone: 'Europe/Prague' }, '2025-03-30T21:59Z', '2025-03-29T23:00Z', '2025-03-30T22:00Z'],
    [{ period: 'day', timeZone: 'Asia/Tokyo' }, '2025-06-01T15:00Z', '2025-06-01T15:00Z', '2025-06-02T15:00Z'],
    [{ period: 'day', timeZone: 'America/Santiago' }, '2025-09-07T12:00Z', '2025-09-07T04:00Z', '2025-09-08T03:00Z'],
    [{ period: 'week', timeZone: 'America/New_York' }, '2025-11-03T04:00Z', '2025-10-27T04:00Z', '2025-11-03T05:00Z'],
    [{ period: 'week', firstDayOfWeek: 'sunday' }, '2025-01-04T12:00Z', '2024-12-29T00:00Z', '2025-01-05T00:00Z'],
    [{ period: 'month', timeZone: 'Asia/Kolkata' }, '2024-01-31T19:00Z', '2024-01-31T18:30Z', '2024-02-29T18:30Z'],
  ] as const)('%o has %s between %s and %s', async (calendar, inside, from, to) => {
    const [time, start, end] = [Date.parse(inside), Date.parse(from), Date.parse(to)];
    const driver = drive((input) => input.window('w', { ...sum, ...calendar }));
    await driver.send(numbers, at(start, time, end - 1));
    await driver.restart();
    await driver.send(numbers, at(end));
    expect(values(driver)).toEqual([{ start, end, value: 3 }]);
  });

  test.each([
    [{ period: 'days' }, 'use day or week or month'],
    [{ period: 'day', timeZone: 'BST' }, 'abbreviation'],
    [{ period: 'day', timeZone: 'Europe/Praha' }, 'IANA'],
    [{ period: 'day', timeZone: 'SystemV/EST5' }, 'IANA'],
    [{ period: 'day', sizeMs: 5 }, 'sizeMs'],
    [{ sizeMs: 86_400_000, timeZone: 'Europe/Prague' }, "pass period: 'day'"],
  ])('%o is rejected', (calendar, message) => {
    expect(() => define((input) => input.window('w', { ...sum, ...calendar } as never))).toThrow(message);
  });
});

describe('idle inputs', () => {
  const minute = { ...sum, sizeMs: 60_000, graceMs: 5000 };

  test('the last window closes by the clock, and a later record for it is late', async () => {
    const driver = drive((input) => input.keyBy('all', () => 'all').window('minute', minute), { partitions: 3 });
    await driver.send(numbers, records(1, 2));
    await driver.advanceTime(74_999);
    expect(values(driver)).toEqual([]);
    await driver.advanceTime(1);
    await driver.restart();
    await driver.send(numbers, at(NOW + 1));
    expect(values(driver)).toEqual([{ start: NOW, end: NOW + 60_000, value: 3 }]);
    expect(letters(driver, 'app.late')).toMatchObject([{ 'x-step': "window 'minute'" }]);
  });

  test('a record of a quiet input still finds its partner', async () => {
    const payments = topic('payments', { key: text, value: text });
    const driver = drive((input, app) =>
      input.join('paid', app.stream(payments), { withinMs: 5000, left: true }, (_, paid) => paid ?? 'unpaid'),
    );
    for (let second = 0; second < 20; second++) {
      await driver.send(numbers, { key: `order ${second}`, value: 1 });
      await driver.advanceTime(1000);
    }
    await driver.send(payments, { key: 'order 19', value: 'paid', timestamp: driver.now - 1300 });
    expect([values(driver).at(-1), driver.read('app.late')]).toEqual(['paid', []]);
  });

  test('the open window of an idle task holds back the windows that its result belongs to', async () => {
    const steps: Steps = (input) =>
      input
        .window('each', minute)
        .map(({ value }) => value)
        .keyBy('all', () => 'all', { value: json<number>() })
        .window('total', { ...sum, sizeMs: 60_000 });
    const driver = drive(steps, { partitions: 2 });
    await driver.send(numbers, { key: 'idle', value: 100, partition: 0 });
    for (let seconds = 0; seconds < 90; seconds += 5) {
      await driver.send(numbers, { key: 'busy', value: 1, partition: 1 });
      await driver.advanceTime(5000);
    }
    expect(values(driver)).toMatchObject([{ value: 112 }]);
  });
});

describe('bad input', () => {
  test('a bad record becomes a dead letter, and the failing step changes nothing', async () => {
    const add = (total: string, value: number) => total + 'x'.repeat(rejectThree(value));
    const driver = drive((input) => input.aggregate('all', { state: text, initial: () => '', add }), {
      deadLetterTopic: 'failed',
    });
    await driver.producer.send({ topic: 'numbers', key: 'a', value: '{' });
    for (const bad of [{ value: 1 }, ...at(-1), ...records(3, 2_000_000, 2)]) await driver.send(numbers, bad);
    expect(values(driver)).toEqual(['xx']);
    const causes = ['cannot decode', 'no key', 'event time is -1', 'three', 'max.message.bytes'];
    expect(letters(driver).map((letter) => letter['x-exception-message'])).toEqual(
      causes.map((c) => expect.stringContaining(c)),
    );
  });

  test('a time ahead of the clock fails only where a step uses event time, and never advances it', async () => {
    const driver = drive((input) => input.map(String), { deadLetterTopic: 'failed' });
    await driver.send(numbers, at(NOW + 120_000));
    await driver.restart({ topology: define((input) => input.keyBy('k', String).window('w', { ...sum, sizeMs: 10 })) });
    await driver.send(numbers, at(NOW - 20, NOW + 120_000, NOW));
    expect(values(driver)).toEqual(['1', { start: NOW - 20, end: NOW - 10, value: 1 }]);
    expect(letters(driver)).toMatchObject([{ 'x-exception-message': expect.stringContaining('ahead of the clock') }]);
  });

  test.each([NOW / 1000, 60_000, NOW * 1000])('a timer at %d is in another unit, or is a duration', async (timerAt) => {
    const options = { state: text, handle: () => ({ state: '', timerAt }), onTimer: () => ({ output: ['fired'] }) };
    const driver = drive((input) => input.process('p', options));
    await expect(driver.send(numbers, records(1))).rejects.toThrow(/timerAt.*milliseconds since 1970/);
  });

  describe('a misplaced row', () => {
    const names = topic('names', { key: text, value: text });
    const steps: Steps = (input) => input.joinTable('named', names, (_, name) => name);
    const misplaced = { key: 'a', value: 'wrong', partition: 1 - partitionOfKey('a', 2) };

    test('is a dead letter', async () => {
      const driver = drive(steps, { partitions: 2, deadLetterTopic: 'failed' });
      await driver.send(names, [{ key: 'a', value: 'right' }, misplaced]);
      await driver.send(numbers, records(1));
      expect(values(driver)).toEqual(['right']);
      expect(letters(driver)[0]!['x-exception-message']).toMatch(/offset 0 of names-.*murmur2_random/);
    });

    test('reaches its task with a redrive', async () => {
      const driver = drive(steps, { partitions: 2, deadLetterTopic: 'failed' });
      await driver.send(names, misplaced);
      await driver.producer.send(redrivenRecord(driver.read('failed')[0]!, 'names', 2));
      await driver.send(numbers, records(1));
      expect(values(driver)).toEqual(['wrong']);
    });

    test('ends the run if it is the rule', async () => {
      const driver = drive(steps, { partitions: 2, deadLetterTopic: 'failed' });
      await expect(driver.send(names, new Array(100).fill(misplaced))).rejects.toThrow(
        /not co-partitioned.*acceptDataLoss/,
      );
    });
  });

  test('a hot key of a join keeps few pairs in memory, and a record with too many is a dead letter', async () => {
    const others = topic('others', { key: text, value: text });
    let [made, passed, most] = [0, 0, 0];
    const steps: Steps = (input, app) =>
      input
        .join('pairs', app.stream(others), { withinMs: 1000 }, (value) => ++made && value)
        .filter(() => {
          [most, made] = [Math.max(most, made), 0];
          return ++passed % 100 === 0;
        });
    const driver = drive(steps, { deadLetterTopic: 'failed' });
    const large = (key: string, count: number) => new Array(count).fill({ key, value: 'x'.repeat(100_000) });
    await driver.send(others, [...large('a', 50), ...large('b', 700)]);
    await driver.send(numbers, records(...new Array(40).fill(1)));
    expect(values(driver)).toHaveLength(20);
    expect(most).toBeLessThan(1000);
    await driver.send(numbers, [{ key: 'b', value: 1 }, ...records(1, 1)]);
    expect(values(driver)).toHaveLength(21);
    expect(letters(driver)).toMatchObject([{ 'x-exception-message': expect.stringContaining('MiB of pairs') }]);
  });

  test('without a dead-letter topic the earlier records are committed, and the failed one has no effect', async () => {
    const driver = drive((input) => input.aggregate('sum', sum).map(rejectThree));
    const error = await driver.send(numbers, records(1, 1, 1, 1)).catch((thrown) => thrown);
    expect(error).toBeInstanceOf(StepError);
    expect(error.message).toContain("map after aggregate 'sum' failed at offset 2 of numbers-0: three");
    expect(values(driver)).toEqual([1, 2]);
    await driver.restart({ topology: define((input) => input.aggregate('sum', sum)) });
    expect(values(driver)).toEqual([1, 2, 3, 4]);
  });

  test('the dead letter of a timer cannot be redriven into its changelog', async () => {
    const steps: Steps = (input) => input.window('w', { ...sum, sizeMs: 10 }).map(({ value }) => rejectThree(value));
    const driver = drive(steps, { deadLetterTopic: 'failed' });
    await driver.send(numbers, at(11, 12, 13, 20));
    expect(driver.read('failed').map(({ key, value }) => `${key} ${value}`)).toEqual(['a@10 3']);
    expect(letters(driver)[0]).not.toHaveProperty('x-original-topic');
  });

  test('a temporary failure of a codec is retried, and unreadable state ends the run', async () => {
    const failures = [Object.assign(new Error('no registry'), { retriable: true }), undefined, new Error('old schema')];
    const state: Codec<number> = {
      encode: async (value) => String(value),
      async decode(bytes) {
        const failure = failures.shift();
        return failure ? Promise.reject(failure) : Number(bytes);
      },
    };
    const driver = drive((input) => input.aggregate('sum', { ...sum, state }), { deadLetterTopic: 'failed' });
    await driver.send(numbers, records(1, 2));
    await expect(driver.send(numbers, records(3))).rejects.toThrow(/aggregate 'sum' .* key "a".*old schema/);
    expect([values(driver), letters(driver)]).toEqual([[1, 3], []]);
  });

  test.each<[string, Steps]>([
    ['returned a promise', (input) => input.filter(async () => true)],
    [
      "unknown field 'outputs'",
      (input) => input.process('p', { state: text, handle: () => ({ outputs: [] }) as never }),
    ],
    ['give it an `onTimer`', (input) => input.process('p', { state: text, handle: () => ({ state: '', timerAt: 1 }) })],
    ["are named 'sum'", (input) => input.aggregate('sum', sum).aggregate('sum', sum)],
    ['the step name "a.b"', (input) => input.aggregate('a.b', sum)],
    ['graceMs=-1', (input) => input.window('w', { ...sum, sizeMs: 1, graceMs: -1 })],
    ['did you mean sizeMs', (input) => input.window('w', { ...sum, sizems: 1 } as never)],
    ["`value` of keyBy 'k' is missing", (input) => input.map(String).keyBy('k', String)],
    ["pass a stream of 'app'", (input) => input.merge(topology('other').stream(numbers))],
    ['in two different ways', (_, app) => app.stream(numbers, { time: Number })],
  ])('a mistake in the topology is no dead letter: %s', async (message, steps) => {
    const run = async () => drive(steps, { deadLetterTopic: 'failed' }).send(numbers, records(1));
    await expect(run()).rejects.toThrow(message);
  });

  test('a changed, removed or reused step stops the start', async () => {
    const windowOf =
      (sizeMs: number): Steps =>
      (input) =>
        input.window('w', { ...sum, sizeMs });
    const driver = drive(windowOf(10));
    await driver.send(numbers, records(1));
    await expect(driver.restart({ topology: define(windowOf(20)) })).rejects.toThrow(/sizeMs=20.* with 10.*rename it/);
    await expect(driver.restart({ topology: define((input) => input) })).rejects.toThrow("pass dropSteps: ['w']");
    await driver.restart({ dropSteps: ['w'] });
    await expect(driver.restart({ topology: define(windowOf(10)) })).rejects.toThrow('the state of an earlier step');
  });
});

describe('upgrades and redrives', () => {
  const names = topic('names', { key: nullable(text), value: text });

  test('a version that lacks an input keeps its offset', async () => {
    const both: Steps = (input, app) => input.merge(app.stream(names));
    const driver = drive(both);
    await driver.send(names, { value: 'once' });
    await driver.restart({ topology: define((input) => input) });
    await driver.restart({ topology: define(both) });
    expect(values(driver)).toEqual(['once']);
  });

  test('a renamed table join loads its rows again', async () => {
    const driver = drive((input) => input.joinTable('old', names, (_, name) => name));
    await driver.send(names, { key: 'a', value: 'row' });
    const renamed = define((input) => input.joinTable('new', names, (_, name) => name));
    await driver.restart({ topology: renamed, dropSteps: ['old'] });
    await driver.send(numbers, records(1));
    expect(values(driver)).toEqual(['row']);
  });

  test('a new keyBy before a stateful step stops the start', async () => {
    const driver = drive((input) => input.aggregate('sum', sum));
    await driver.send(numbers, records(1));
    const moved = define((input) => input.keyBy('moved', String).aggregate('sum', sum));
    await expect(driver.restart({ topology: moved })).rejects.toThrow('has keyBy=[moved]');
  });

  test('a redriven record counts in its own window, also after it has failed again', async () => {
    const steps =
      (map: (value: number) => number): Steps =>
      (input) =>
        input.map(map).window('w', { ...sum, sizeMs: 10, emit: 'updates' });
    const driver = drive(steps(rejectThree), { deadLetterTopic: 'failed' });
    const redrive = () => driver.producer.send(redrivenRecord(driver.read('failed').at(-1)!, 'numbers', 1));
    await driver.send(numbers, { key: 'a', value: 3, timestamp: NOW - 5000 });
    await redrive();
    await driver.restart({ topology: define(steps(Number)) });
    await redrive();
    expect(values(driver)).toEqual([{ start: NOW - 5000, end: NOW - 4990, value: 3 }]);
  });

  test.each([{ sizeMs: 10 }, { gapMs: 5, merge: sum.add }])(
    'open windows are emitted after a change to updates: %o',
    async (shape) => {
      const steps =
        (emit: 'final' | 'updates'): Steps =>
        (input) =>
          input.window('w', { ...sum, ...shape, emit }).map(({ start, value }) => `${start}: ${value}`);
      const driver = drive(steps('final'));
      await driver.send(numbers, at(10, 11));
      await driver.restart({ topology: define(steps('updates')) });
      await driver.restart();
      await driver.send(numbers, at(50, 100));
      expect(values(driver)).toEqual(['10: 2', '50: 1', '100: 1']);
    },
  );

  test('distinct keeps a record that returns from the dead letter of a later step', async () => {
    const driver = drive((input) => input.distinct('seen', { forMs: 1000 }).map(rejectThree), {
      deadLetterTopic: 'failed',
    });
    await driver.send(numbers, records(3, 5));
    await driver.send(numbers, { key: 'a', value: 4, headers: driver.read('failed')[0]!.headers });
    expect(values(driver)).toEqual([4]);
  });
});

test.each([false, true])('repeating timers make up a long gap before the next record (keyBy: %s)', async (isKeyed) => {
  const driver = drive((input) =>
    (isKeyed ? input.keyBy('all', () => 'a') : input).process('ticks', {
      state: json<number>(),
      handle: (_, { state, time }) =>
        state === undefined ? { state: 0, timerAt: time + 1000 } : { state: null, output: [state] },
      onTimer: ({ state, time }) => ({ state: state + 1, timerAt: time + 1000 }),
    }),
  );
  await driver.send(numbers, at(0, 11_000_000));
  expect(values(driver)).toEqual([11_000]);
});
