import { describe, expect, test } from 'vitest';
import { besideBest, comparePeers, type Figures, MOLDAU } from './compare-peers.ts';
import type { Metric } from './row.ts';

const speed: Metric = { metric: 'speed', unit: 'MB/s', better: 'more', least: { ratio: 1 } };
const cost: Metric = { metric: 'cost', unit: 's/GB', better: 'less', least: { ratio: 1 } };
const METRICS = [speed, cost];
const RIVALS = ['plain', 'tuned'];

function compare(figures: Readonly<Record<string, Figures | Error>>, warmUps = 0) {
  const order: string[] = [];
  const outcome = comparePeers(RIVALS, METRICS, { warmUps, runs: 2 }, async (name, warmsUp) => {
    order.push(name);
    if (figures[name] instanceof Error) throw figures[name];
    return warmsUp ? { speed: 0, cost: 1e9 } : figures[name]!;
  });
  return { order, outcome };
}

describe('a comparison', () => {
  const close = { [MOLDAU]: { speed: 12, cost: 1 }, plain: { speed: 10, cost: 4 }, tuned: { speed: 8, cost: 2 } };

  test('turns the order round each time and counts no warm-up', async () => {
    const { order, outcome } = compare(close, 1);
    expect((await outcome).moldau).toEqual([close[MOLDAU], close[MOLDAU]]);
    expect(order).toEqual([MOLDAU, 'plain', 'tuned', 'tuned', 'plain', MOLDAU, MOLDAU, 'plain', 'tuned']);
  });

  test('sets each figure beside the rival that is best in it', async () => {
    const outcome = await compare(close).outcome;
    expect(besideBest(speed, outcome)).toMatchObject({ rival: 'plain', ratio: 1.2 });
    expect(besideBest(cost, outcome)).toMatchObject({ rival: 'tuned', ratio: 0.5, rivals: { plain: [4, 4] } });
  });

  test('runs a rival only once that is far behind the other in everything', async () => {
    const { order, outcome } = compare({ ...close, plain: { speed: 5, cost: 4 } });
    expect([...(await outcome).rivals.keys()]).toEqual(['tuned']);
    expect(order.filter((name) => name === 'plain')).toHaveLength(1);
  });

  test('says so when it goes on without a rival that failed', async () => {
    const { rivals, notes } = await compare({ ...close, tuned: new Error('out of memory') }).outcome;
    expect([...rivals.keys()]).toEqual(['plain']);
    expect(notes).toEqual(['tuned failed: out of memory']);
  });

  test('gives no figure when Moldau fails, or every rival', async () => {
    const lost = new Error('records are missing');
    await expect(compare({ ...close, [MOLDAU]: lost }).outcome).rejects.toThrow('Moldau failed: records are missing');
    await expect(compare({ ...close, plain: lost, tuned: lost }).outcome).rejects.toThrow('tuned failed');
  });
});
