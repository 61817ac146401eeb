import { SeededRandom } from '@moldau/test-kit';
import { randomPair } from './random-pair.ts';

const ON_ANY = [
  { doc: null },
  { doc: '' },
  { doc: 'größe "a" // b' },
  { aliases: [] },
  { 'x-meta': { b: 1, a: [0.5] } },
];
const ON_FIELDS = [...ON_ANY, { order: 'ascending' }, { order: 'DESCENDING' }, { order: 'ignore' }];
const ON_TYPES = [...ON_ANY, { name: 'unused' }, { namespace: 'unused' }, { size: 3 }, { symbols: ['X'] }];

/** Returns a valid schema with needless attributes and comments, as people write them. */
export function randomSpelling(seed: number): string {
  const random = new SeededRandom(seed);
  const decorate = (key: string, value: unknown): unknown => {
    if (typeof value !== 'object' || value === null || !('type' in value) || key === 'default') return value;
    const isNamed = ['record', 'enum', 'fixed'].includes(value.type as string);
    const choices = isNamed ? ON_ANY : 'name' in value ? ON_FIELDS : ON_TYPES;
    return Object.assign({}, ...choices.filter(() => random.oneIn(6)), value);
  };
  const text = JSON.stringify(JSON.parse(randomPair(seed)[0], decorate));
  return random.oneIn(4) ? `/* A license */ ${text}` : text;
}
