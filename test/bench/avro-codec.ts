// Prints the CPU time of the Avro codec and of avsc (docs/reference/benchmarks.md):
//   node scripts/bootstrap.js node test/bench/avro-codec.ts
import assert from 'node:assert/strict';
import { SeededRandom } from '@moldau/test-kit';
import avsc from 'avsc';
import { avroFormat } from '../../packages/schemas/src/avro/avro-format.ts';
import { localSource } from '../../packages/schemas/src/registry-calls.ts';
import { percentile } from '../kit/statistics.ts';

/** The values differ, or the CPU would learn every branch. */
const VALUES = 500;
const PASSES_PER_ROUND = 10;
const WARM_UP_ROUNDS = 4;
const ROUNDS = 21;
const WORDS = 'order shipped customer returned express gift invoice pending Köln discount'.split(' ');

interface Shape {
  readonly schema: object;
  /** The codec takes a long as a bigint. avsc takes it as a number, which is its fastest form. */
  value(random: SeededRandom, long: (value: number) => unknown): unknown;
}

/** One pass over all values, by the codec and by avsc. */
type Contenders = readonly [codec: () => unknown, avsc: () => unknown];

const record = (name: string, types: object): object => ({
  type: 'record',
  name,
  fields: Object.entries(types).map(([name, type]) => ({ name, type })),
});
const words = (random: SeededRandom, count: number): string =>
  Array.from({ length: count }, () => WORDS[random.integer(WORDS.length)]).join(' ');
const time = (random: SeededRandom): number => 1_800_000_000_000 + random.integer(1e9);
const columns = <Item>(item: (index: number) => Item): Record<string, Item> =>
  Object.fromEntries(Array.from({ length: 30 }, (_, index) => [`column${index}`, item(index)]));

const SHAPES: Readonly<Record<string, Shape>> = {
  'An event of 5 fields': {
    schema: record('Event', { id: 'string', at: 'long', count: 'int', price: 'double', isTest: 'boolean' }),
    value: (random, long) => ({
      id: random.bytes(8).toString('hex'),
      at: long(time(random)),
      count: random.integer(1000),
      price: random.integer(10_000) / 100,
      isTest: random.integer(2) === 0,
    }),
  },
  'An order with 5 items, an enum, a map and a union': {
    schema: record('Order', {
      id: 'long',
      status: { type: 'enum', name: 'Status', symbols: ['OPEN', 'PAID'] },
      customer: record('Customer', { name: 'string', token: 'bytes' }),
      items: { type: 'array', items: record('Item', { title: 'string', quantity: 'int', cents: 'long' }) },
      tags: { type: 'map', values: 'string' },
      note: ['null', 'string'],
    }),
    value: (random, long) => ({
      id: long(random.integer(1e9)),
      status: random.integer(2) === 0 ? 'OPEN' : 'PAID',
      customer: { name: words(random, 2), token: random.bytes(16) },
      items: [1, 2, 3, 4, 5].map((quantity) => ({
        title: words(random, 3),
        quantity,
        cents: long(random.integer(1e5)),
      })),
      tags: { channel: words(random, 1), [words(random, 1)]: 'yes' },
      note: random.integer(2) === 0 ? null : words(random, 12),
    }),
  },
  'A row of 30 nullable columns': {
    schema: record(
      'Row',
      columns((index) => ['null', ['string', 'long', 'double'][index % 3]]),
    ),
    value: (random, long) =>
      columns((index) => (random.integer(4) === 0 ? null : [words(random, 1), long(time(random)), 0.5][index % 3])),
  },
  'A series of 50 longs and 50 doubles': {
    schema: record('Series', { times: { type: 'array', items: 'long' }, values: { type: 'array', items: 'double' } }),
    value: (random, long) => ({
      times: Array.from({ length: 50 }, () => long(time(random))),
      values: Array.from({ length: 50 }, () => random.integer(1e6) / 7),
    }),
  },
};

function contendersOf({ schema, value }: Shape): Record<'encoding' | 'decoding', Contenders> {
  const valuesWith = (long: (value: number) => unknown) =>
    Array.from({ length: VALUES }, (_, seed) => value(new SeededRandom(seed), long));
  const [withBigints, withNumbers] = [valuesWith(BigInt), valuesWith(Number)];
  const [format, type] = [avroFormat(schema, []), avsc.Type.forSchema(schema as avsc.Schema)];
  const [context, source] = [{ topic: 'bench', part: 'value' as const, headers: [] }, localSource(format)];
  const encode = () => withBigints.map((each) => format.encode(each, context));
  const encodeByAvsc = () => withNumbers.map((each) => type.toBuffer(each));
  const records = encodeByAvsc();
  const decode = () => records.map((each) => format.decode(each, context, () => source));
  assert.deepEqual(encode(), records);
  assert.deepEqual(decode(), withBigints);
  return { encoding: [encode, encodeByAvsc], decoding: [decode, () => records.map((each) => type.fromBuffer(each))] };
}

/** The CPU time for one value. It includes the threads of the garbage collector. */
function microseconds(pass: () => unknown): number {
  const start = process.cpuUsage();
  for (let count = 0; count < PASSES_PER_ROUND; count++) pass();
  const { user, system } = process.cpuUsage(start);
  return (user + system) / PASSES_PER_ROUND / VALUES;
}

const cases = Object.entries(SHAPES).flatMap(([shape, definition]) =>
  Object.entries(contendersOf(definition)).map(([work, passes]) => ({
    shape,
    work,
    passes,
    times: passes.map((): number[] => []),
  })),
);
// Each round runs all schemas, so that the compiler cannot specialize the codec for one. The sides take turns to go first.
for (let round = -WARM_UP_ROUNDS; round < ROUNDS; round++)
  for (const { passes, times } of cases)
    for (const side of round % 2 === 0 ? [0, 1] : [1, 0]) times[side]!.push(microseconds(passes[side]!));
console.table(
  cases.map(({ shape, work, times }) => {
    const [codec, other] = times.map((each) => percentile(each.slice(WARM_UP_ROUNDS), 0.5)) as [number, number];
    return {
      shape,
      work,
      'codec, µs': codec.toFixed(2),
      'avsc, µs': other.toFixed(2),
      ratio: (codec / other).toFixed(2),
    };
  }),
);
