// The header in which the records of a repartition topic carry event time: the sending task in one byte, and then
// big-endian doubles. A record without a key reports progress, and its value names the partition that holds it back.
import type { AnyProducerRecord, ConsumerRecord } from '@moldau/client';
import type { Item, Progress } from '../topology/item.ts';

export const TIME_HEADER = 'moldau.time';
const HEADER_BYTES = 25;

export type Carried = { readonly sender: number } & (Progress | Pick<Item, 'watermark' | 'time' | 'streamTime'>);

export function timeHeader(sender: number, { watermark, time, streamTime }: Item): readonly [string, Buffer] {
  return header(sender, watermark, time, streamTime);
}

export function progressRecord(sender: number, progress: Progress): Pick<AnyProducerRecord, 'value' | 'headers'> {
  const { heldBy, watermark, idleUpTo = Number.NaN, readUpTo } = progress;
  return { value: heldBy, headers: [header(sender, watermark, idleUpTo, readUpTo)] };
}

/** Throws unless one of this many tasks has written the record. */
export function carriedBy({ key, value, headers }: ConsumerRecord, tasks: number): Carried {
  const bytes = headers.findLast(([name]) => name === TIME_HEADER)?.[1];
  if (bytes?.length !== HEADER_BYTES || bytes[0]! >= tasks) throw new TypeError('keyBy() did not write this record');
  const [sender, watermark, time] = [bytes[0]!, bytes.readDoubleBE(1), bytes.readDoubleBE(9)];
  if (key !== null) return { sender, watermark, time, streamTime: bytes.readDoubleBE(17) };
  const idleUpTo = Number.isNaN(time) ? undefined : time;
  return { sender, watermark, heldBy: String(value), idleUpTo, readUpTo: bytes.readDoubleBE(17) };
}

function header(sender: number, watermark: number, time: number, streamTime: number): readonly [string, Buffer] {
  const bytes = Buffer.allocUnsafe(HEADER_BYTES);
  bytes[0] = sender;
  bytes.writeDoubleBE(watermark, 1);
  bytes.writeDoubleBE(time, 9);
  bytes.writeDoubleBE(streamTime, 17);
  return [TIME_HEADER, bytes];
}
