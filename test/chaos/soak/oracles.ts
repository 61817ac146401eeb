// A sequence is a topic in which each value follows from its partition and offset, so its checks need no list of records.
import type { ConsumerRecord } from '@moldau/client';

export const PARTITIONS = [0, 1, 2];
/** Each partition gets one record in this time. */
export const TICK_MS = 250;
/** The number of each partition's records in a window of the topology. */
export const WINDOW = 20;
const VALUE_BYTES = 1000;

type Received = Pick<ConsumerRecord, 'partition' | 'value'> & { readonly offset: number };

export interface Oracle {
  /** For each partition of the sequence, the offset below which all records are accounted for. */
  readonly reached: readonly number[];
  /** Throws if the record is wrong. */
  take(record: Received): void;
}

export function valueAt(partition: number, offset: number): string {
  return ''.padEnd(VALUE_BYTES, `${partition} ${offset} `);
}

export function positionIn(value: unknown): [partition: number, offset: number] {
  return String(value).split(' ', 2).map(Number) as [number, number];
}

/** Each record arrives once, in order, and at the offset that its producer expected. */
export function inOrder(reached = PARTITIONS.map(() => 0)): Oracle {
  const take = ({ partition, offset, value }: Received) => {
    const expected = reached[partition];
    reached[partition] = offset + 1;
    if (offset !== expected) throw new Error(`partition ${partition} has offset ${offset} where ${expected} is next`);
    if (String(value) !== valueAt(partition, offset))
      throw new Error(`partition ${partition} has the value ${String(value).slice(0, 40)}… at offset ${offset}`);
  };
  return { reached, take };
}

/** Workers report each job at least once, in any order. A lost job holds `reached` back. */
export function allDone(): Oracle {
  const reached = PARTITIONS.map(() => 0);
  const ahead = PARTITIONS.map(() => new Set<number>());
  const take = ({ value }: Received) => {
    const [partition, offset] = positionIn(value);
    if (offset >= reached[partition]!) ahead[partition]!.add(offset);
    while (ahead[partition]!.delete(reached[partition]!)) reached[partition]!++;
  };
  return { reached, take };
}

/** After each window, the topology emits the partition and the sum of all its offsets so far, exactly once. */
export function runningSums(): Oracle {
  const reached = PARTITIONS.map(() => 0);
  const take = ({ value }: Received) => {
    const [partition, sum] = positionIn(value);
    const end = reached[partition]! + WINDOW;
    const expected = (end * (end - 1)) / 2;
    reached[partition] = end;
    if (sum !== expected) throw new Error(`the sum of partition ${partition} below ${end} is ${sum}, not ${expected}`);
  };
  return { reached, take };
}
