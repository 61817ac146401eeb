// The header in which the records of a repartition topic carry event time: the sending task in one byte, and then
// big-endian doubles. A record without a key reports progress, and its value names the partition that holds it back.
//
// In an ordered repartition another header of the same name may precede it, which earlier releases ignore and remove. For
// a record it has the sort time, unless that is the stream time. For a report it has the sender's position as JSON.
import type { AnyProducerRecord, ConsumerRecord } from '@moldau/client';
import type { Item, Progress } from '../topology/item.ts';

export const TIME_HEADER = 'moldau.time';
const HEADER_BYTES = 25;

type Header = readonly [string, Buffer];

export interface SenderPosition {
  /** The sender has sent the results of all records below these offsets of its partitions. */
  readonly offsets: readonly (readonly [topic: string, partition: number, offset: number])[];
  /** The memory of the records that it has sent since it was restored. */
  readonly sentBytes: number;
}

export type Report = Progress & { readonly position: SenderPosition | undefined };
type Times = Pick<Item, 'watermark' | 'time' | 'streamTime'> & { readonly sortTime: number | undefined };
export type Carried = { readonly sender: number } & (Report | Times);

export function timeHeaders(
  sender: number,
  { watermark, time, streamTime, sortTime }: Item,
  isOrdered: boolean,
): Header[] {
  const times = header(sender, watermark, time, streamTime);
  if (!isOrdered || sortTime === streamTime) return [times];
  const bytes = Buffer.allocUnsafe(8);
  bytes.writeDoubleBE(sortTime);
  return [[TIME_HEADER, bytes], times];
}

export function progressRecord(sender: number, report: Report): Pick<AnyProducerRecord, 'value' | 'headers'> {
  const { heldBy, watermark, idleUpTo = Number.NaN, readUpTo, position } = report;
  const times = header(sender, watermark, idleUpTo, readUpTo);
  return { value: heldBy, headers: position ? [[TIME_HEADER, JSON.stringify(position)], times] : [times] };
}

/** Returns 0 for a record without a sender. */
export function senderOf({ headers }: ConsumerRecord): number {
  return headers.findLast(isTimeHeader)?.[1]?.[0] ?? 0;
}

/** Throws unless one of this many tasks has written the record. */
export function carriedBy({ key, value, headers }: ConsumerRecord, tasks: number): Carried {
  const bytes = headers.findLast(isTimeHeader)?.[1];
  if (bytes?.length !== HEADER_BYTES || bytes[0]! >= tasks) throw new TypeError('keyBy() did not write this record');
  const first = headers.find(isTimeHeader)![1];
  const added = first === bytes ? null : first;
  const [sender, watermark, time] = [bytes[0]!, bytes.readDoubleBE(1), bytes.readDoubleBE(9)];
  if (key !== null)
    return { sender, watermark, time, streamTime: bytes.readDoubleBE(17), sortTime: added?.readDoubleBE() };
  const idleUpTo = Number.isNaN(time) ? undefined : time;
  const position = added === null ? undefined : JSON.parse(String(added));
  return { sender, watermark, heldBy: String(value), idleUpTo, readUpTo: bytes.readDoubleBE(17), position };
}

function isTimeHeader([name]: ConsumerRecord['headers'][number]): boolean {
  return name === TIME_HEADER;
}

function header(sender: number, watermark: number, time: number, streamTime: number): Header {
  const bytes = Buffer.allocUnsafe(HEADER_BYTES);
  bytes[0] = sender;
  bytes.writeDoubleBE(watermark, 1);
  bytes.writeDoubleBE(time, 9);
  bytes.writeDoubleBE(streamTime, 17);
  return [TIME_HEADER, bytes];
}
