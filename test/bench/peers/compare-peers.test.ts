import { describe, expect, test } from 'vitest';
import { comparePeers, compareWithBest, type Measurements, MOLDAU, overloadNotes, rateKept } from './compare-peers.ts';
import type { Metric } from './row.ts';

const speed: Metric = { metric: 'speed', unit: 'MB/s', better: 'more', least: { ratio: 1 } };
const cost: Metric = { metric: 'cost', unit: 's/GB', better: 'less', least: { ratio: 1 } };
const METRICS = [speed, cost];
const RIVALS = ['plain', 'tuned'];

function compare(measured: Readonly<Record<string, Measurements | Error>>, warmUps = 0, beside: string[] = []) {
  const order: string[] = [];
  const outcome = comparePeers(RIVALS, METRICS, { warmUps, runs: 2, beside }, async (name, warmsUp) => {
    order.push(name);
    if (measured[name] instanceof Error) throw measured[name];
    return warmsUp ? { speed: 0, cost: 1e9 } : measured[name]!;
  });
  return { order, outcome };
}

test('a system whose median run fell behind the offered rate is reported as overloaded', () => {
  const runs = (...seconds: number[]) => seconds.map((took) => rateKept({ records: 4000, seconds: took }, 1000));
  const rivals = new Map([
    ['Kafka', runs(4, 4.1, 8)],
    ['Kafka, tuned', runs(4, 5, 5)],
  ]);
  const outcome = { moldau: runs(4.01), rivals, notes: [] };
  expect(overloadNotes(outcome, 'Kafka')).toEqual([]);
  expect(overloadNotes(outcome, 'Kafka, tuned')).toEqual([
    '**Kafka was overloaded.** It kept 80 % of the offered rate, so its latency shows its queue.',
  ]);
});

describe('a comparison', () => {
  const close = { [MOLDAU]: { speed: 12, cost: 1 }, plain: { speed: 10, cost: 4 }, tuned: { speed: 8, cost: 2 } };

  test('reverses the order in each round and discards warm-up runs', async () => {
    const { order, outcome } = compare(close, 1);
    expect((await outcome).moldau).toEqual([close[MOLDAU], close[MOLDAU]]);
    expect(order).toEqual([MOLDAU, 'plain', 'tuned', 'tuned', 'plain', MOLDAU, MOLDAU, 'plain', 'tuned']);
  });

  test('compares each metric with the rival that is best in it', async () => {
    const outcome = await compare(close).outcome;
    expect(compareWithBest(speed, outcome)).toMatchObject({ rival: 'plain', ratio: 1.2 });
    expect(compareWithBest(cost, outcome)).toMatchObject({ rival: 'tuned', ratio: 0.5, rivals: { plain: [4, 4] } });
  });

  test('runs a rival only once if it is far behind the other in every metric', async () => {
    const { order, outcome } = compare({ ...close, plain: { speed: 5, cost: 4 } });
    expect([...(await outcome).rivals.keys()]).toEqual(['tuned']);
    expect(order.filter((name) => name === 'plain')).toHaveLength(1);
  });

  test('continues without a rival that failed, and adds a note', async () => {
    const { rivals, notes } = await compare({ ...close, tuned: new Error('out of memory') }).outcome;
    expect([...rivals.keys()]).toEqual(['plain']);
    expect(notes).toEqual(['tuned failed: out of memory']);
  });

  test('runs a system beside the rivals in each round, and never lets it replace one', async () => {
    const { order, outcome } = compare({ ...close, old: { speed: 100 } }, 0, ['old']);
    expect(compareWithBest(speed, await outcome)).toMatchObject({
      rival: 'plain',
      beside: { old: { runs: [100, 100] } },
    });
    expect(compareWithBest(cost, await outcome)).not.toHaveProperty('beside');
    expect(order).toEqual([MOLDAU, 'plain', 'tuned', 'old', 'old', 'tuned', 'plain', MOLDAU]);
  });

  test('continues with one rival when a system beside it fails', async () => {
    const lost = new Error('lost');
    const { notes } = await compare({ ...close, plain: lost, old: lost }, 0, ['old']).outcome;
    expect(notes).toEqual(['plain failed: lost', 'old failed: lost']);
    await expect(compare({ ...close, plain: lost, tuned: lost, old: close.plain }, 0, ['old']).outcome).rejects.toThrow(
      'tuned failed',
    );
  });

  test('rejects when Moldau or every rival fails', async () => {
    const lost = new Error('records are missing');
    await expect(compare({ ...close, [MOLDAU]: lost }).outcome).rejects.toThrow('Moldau failed: records are missing');
    await expect(compare({ ...close, plain: lost, tuned: lost }).outcome).rejects.toThrow('tuned failed');
  });
});
