import { type Case, type CaseRecord, CLOSING } from './cases.ts';

/** A case with different results, each written as `VALUE@TIME`. */
interface Difference extends Case {
  readonly name: string;
  readonly moldau: readonly string[];
  readonly kafka: readonly string[];
}

const left = (value: number, time: number): CaseRecord => ({ side: 'left', key: 'k', value: String(value), time });
const right = (value: number, time: number): CaseRecord => ({ ...left(value, time), side: 'right' });
const closing = { ...CLOSING, side: 'left' } as const;
const tumbling = { type: 'window', sizeMs: 10, advanceMs: 10, graceMs: 0, emit: 'final' } as const;
const session = { type: 'session', gapMs: 10, graceMs: 0, emit: 'final' } as const;
const join = { type: 'join', withinMs: 10, graceMs: 0, left: false } as const;

/** Everything that the random cases avoid or make up for. The first two are defects of Kafka Streams. */
export const DIFFERENCES: readonly Difference[] = [
  {
    name: 'Kafka Streams reports a record as unmatched within the grace, and then matches it',
    steps: [{ type: 'join', withinMs: 1, graceMs: 5, left: true }],
    records: [right(1, 102), left(2, 100), right(3, 100)],
    moldau: ['2&3@100'],
    kafka: ['2&none@100', '2&3@100'],
  },
  {
    name: 'Kafka Streams misses a match at the end of the grace if withinMs is 0',
    steps: [{ type: 'join', withinMs: 0, graceMs: 0, left: false }],
    records: [left(1, 100), right(2, 100)],
    moldau: ['1&2@100'],
    kafka: [],
  },
  {
    name: 'a record whose own window has closed is late even if its match is still stored',
    steps: [join],
    records: [right(1, 101), left(2, 112), left(3, 101)],
    moldau: [],
    kafka: ['3&1@101'],
  },
  {
    name: 'a late record of a left join is not reported as unmatched',
    steps: [{ ...join, left: true }],
    records: [left(1, 111), left(2, 100)],
    moldau: [],
    kafka: ['2&none@100'],
  },
  {
    name: 'a record behind the grace misses a match whose window its stream time has closed',
    steps: [join],
    records: [right(1, 100), left(2, 111), left(3, 105)],
    moldau: [],
    kafka: ['3&1@105'],
  },
  {
    name: 'a record finds its match however far the other input is ahead',
    steps: [join],
    records: [right(1, 100), right(2, 130), left(3, 100)],
    moldau: ['3&1@100'],
    kafka: [],
  },
  {
    name: 'a record whose own window has closed is late even if its session is still open',
    steps: [session],
    records: [left(1, 100), left(2, 110), left(3, 120), left(4, 105), closing],
    moldau: ['100-120 1 2 3@120'],
    kafka: ['100-120 1 2 3 4@120'],
  },
  {
    name: 'a record behind the grace does not reopen a closed session',
    steps: [session],
    records: [left(1, 100), left(2, 111), left(3, 105), closing],
    moldau: ['100-100 1@100', '105-111 2 3@111'],
    kafka: ['100-100 1@100', '100-111 1 2 3@111'],
  },
  {
    name: 'a record that is filtered out advances the stream time',
    steps: [{ type: 'filter' }, tumbling],
    records: [left(1, 110), left(2, 109), closing],
    moldau: [],
    kafka: ['100-110 2@109'],
  },
  {
    name: 'a session that grows is not retracted',
    steps: [{ type: 'session', gapMs: 10, graceMs: 0, emit: 'updates' }],
    records: [left(1, 100), left(2, 101)],
    moldau: ['100-100 1@100', '100-101 1 2@101'],
    kafka: ['100-100 1@100', '100-100 retracted@100', '100-101 1 2@101'],
  },
  {
    name: 'an update has the time of its record, and not the highest so far',
    steps: [{ type: 'aggregate' }],
    records: [left(1, 100), left(2, 99)],
    moldau: [' 1@100', ' 1 2@99'],
    kafka: [' 1@100', ' 1 2@100'],
  },
  {
    name: 'a final window has the time of its last millisecond, and not of its latest record',
    steps: [tumbling],
    records: [left(1, 100), closing],
    moldau: ['100-110 1@109'],
    kafka: ['100-110 1@100'],
  },
];
