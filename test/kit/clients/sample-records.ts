import type { SentRecord } from './third-party-client.ts';

export const PARTITIONS = 3;

type Sample = Partial<Pick<SentRecord, 'key' | 'value' | 'headers'>>;

const everyByte = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));
/** Bytes that are invalid as UTF-8, without the NUL and newline bytes that end a string in some programs. */
const highBytes = everyByte.subarray(128);

/** Records that clients and brokers often mishandle: empty, null, long and binary values, and repeated headers. */
const samples: readonly Sample[] = [
  {},
  { key: Buffer.from('k'), value: null },
  { key: Buffer.from('k'), value: Buffer.alloc(0) },
  { key: Buffer.alloc(0), value: Buffer.from('under an empty key') },
  { key: everyByte, value: everyByte },
  { key: Buffer.from('Vltava'), value: Buffer.from('Má vlast · 母なる川 · 🌊') },
  { value: Buffer.from('a long river '.repeat(3000)) },
  { headers: [['trace', Buffer.from('4bf92f35')]] },
  {
    headers: [
      ['again', Buffer.from('1')],
      ['again', Buffer.from('2')],
      ['empty', Buffer.alloc(0)],
      ['bytes', highBytes],
      ['null', null],
    ],
  },
];

/** Returns the records for every codec and client. Each partition gets each sample between ordinary records. */
export function sampleRecords(from: number): SentRecord[] {
  return Array.from({ length: PARTITIONS }, (_, partition) =>
    Array.from({ length: samples.length * 4 }, (_, number): SentRecord => {
      const ordinary = { key: null, value: Buffer.from(`record ${number} of partition ${partition}`), headers: [] };
      const sample = number % 4 === 3 ? samples[(number - 3) / 4] : {};
      // Timestamps sometimes decrease, as they do with several producers whose clocks differ.
      return { partition, ...ordinary, ...sample, timestamp: from + (number ^ 1) * 1000 + partition };
    }),
  ).flat();
}
