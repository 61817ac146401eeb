import { expect, test } from 'vitest';
import { FirstByName } from './first-by-name.ts';

const names = Array.from({ length: 101 }, (_, index) => `topic-${String(index).padStart(3, '0')}`);

test.each([1, 7, 37, 100])('the first are found among names that come in steps of %i', (step) => {
  for (const count of [1, 2, 10, 101, 200]) {
    const first = new FirstByName(count);
    for (const item of names.map((_, index) => ({ name: names[(index * step) % names.length]! })))
      if (first.wants(item)) first.add(item);
    expect(first.sorted().map(({ name }) => name)).toEqual(names.slice(0, count));
  }
});
