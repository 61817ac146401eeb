import { expect, test } from 'vitest';
import { SeededRandom } from '../kernel/seeded-random.ts';
import { drawFeatures, features } from './features.ts';

const draws = Array.from({ length: 200 }, (_, seed) => drawFeatures(new SeededRandom(seed), 'swarm'));

test('the swarm draws every pair of features, and each feature without every other', () => {
  for (const first of features)
    for (const second of features.filter((feature) => feature !== first)) {
      const withFirst = draws.filter((draw) => draw.features.has(first));
      expect(new Set(withFirst.map((draw) => draw.features.has(second))).size).toBe(2);
    }
});

test('static voters are rare, and exclude voter changes and the balancer', () => {
  const fixed = draws.filter(({ isStatic }) => isStatic);
  expect(fixed.length).toBeGreaterThan(0);
  expect(fixed.length).toBeLessThan(draws.length / 8);
  expect(fixed.filter((draw) => draw.features.has('voters') || draw.features.has('balancer'))).toEqual([]);
});

test('chosen features replace those of the profile', () => {
  const draw = drawFeatures(new SeededRandom(1), 'static', ['balancer']);
  expect(draw).toEqual({
    features: new Set(['balancer']),
    isStatic: false,
    hasFaults: true,
    hasDisaster: false,
    usesKafka: false,
  });
});
