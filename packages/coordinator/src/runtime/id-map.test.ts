import { expect, test } from 'vitest';
import { distinctIds, IdMap } from './id-map.ts';

const ids = ['', 'a', 'x'.repeat(16_383), 'x'.repeat(16_384), `${'x'.repeat(16_383)}y`];

test('behaves like a Map for short and long keys, in insertion order', () => {
  const [map, model] = [new IdMap<number>(), new Map<string, number>()];
  for (let step = 0; step < 60; step++) {
    const id = ids[(step * 7) % ids.length]!;
    if (step % 3 === 0) expect(map.delete(id)).toBe(model.delete(id));
    else for (const each of [map, model]) each.set(id, step);
    const contents = (of: ReadonlyMap<string, number>) => [
      [of.size, [...of], [...of.keys()], [...of.values()]],
      ids.map((each) => [of.has(each), of.get(each)]),
    ];
    expect(contents(map)).toEqual(contents(model));
  }
});

test('distinctIds keeps the first occurrence of each id', () => {
  expect(distinctIds([...ids, ...ids.toReversed()])).toEqual(ids);
});
