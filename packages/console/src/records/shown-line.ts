import { isUtf8 } from 'node:buffer';
import type { ConsumerRecord } from '@moldau/client';
import type { RecordLine } from '@moldau/operations';
import { recordLine } from '@moldau/operations';

/** Where a record is shown, which determines its size limit: in a `list`, as `one` record, or `whole` in an export. */
export type Extent = 'list' | 'one' | 'whole';

/** A key or value as JSON text, or the reason why it cannot be decoded. Empty where its bytes are shown. */
export interface Decoding {
  readonly decoded?: string | undefined;
  readonly undecoded?: string;
}

const KiB = 1024;

/** A key or value larger than `max` is truncated to `shown` bytes. The full bytes can be downloaded. */
const extents: Readonly<Record<Extent, { readonly max: number; readonly shown: number }>> = {
  list: { max: 4 * KiB, shown: 4 * KiB },
  one: { max: 1024 * KiB, shown: 64 * KiB },
  whole: { max: 8192 * KiB, shown: 64 * KiB },
};

/** The overhead that each header adds toward the size limit, so that empty headers count too. */
const HEADER_BYTES = 8;

/** Formats a record as `consume --format json` does, with extra fields only if something was truncated or decoded. */
export function shownLine(
  record: ConsumerRecord,
  extent: Extent,
  { decoded, undecoded }: Decoding,
  ofKey: Decoding = {},
): string {
  const { max, shown } = extents[extent];
  const cut = (bytes: Buffer | null) => (bytes !== null && bytes.length > max ? beginning(bytes, shown) : bytes);
  const [key, value, headers] = [cut(record.key), cut(record.value), firstHeaders(record.headers, max)];
  const cutText = (json: string) => (json.length > max ? json.slice(0, shown).toWellFormed() : json);
  const line: RecordLine = {
    ...recordLine({ ...record, key, value, headers }),
    ...(value !== record.value && { bytes: record.value!.length }),
    ...((key !== record.key || headers !== record.headers) && { cut: true }),
    ...(decoded !== undefined && { decoded: cutText(decoded) }),
    ...(undecoded !== undefined && { undecoded }),
    ...(ofKey.decoded !== undefined && { decodedKey: cutText(ofKey.decoded) }),
    ...(ofKey.undecoded !== undefined && { undecodedKey: ofKey.undecoded }),
  };
  return JSON.stringify(line);
}

/** Truncates bytes at a character boundary, so that UTF-8 text stays valid. */
function beginning(bytes: Buffer, length: number): Buffer {
  for (let end = length; end > length - 4 && end >= 0; end--)
    if (isUtf8(bytes.subarray(0, end))) return bytes.subarray(0, end);
  return bytes.subarray(0, length);
}

function firstHeaders(headers: ConsumerRecord['headers'], bytes: number): ConsumerRecord['headers'] {
  let room = bytes;
  for (const [index, [name, value]] of headers.entries()) {
    room -= HEADER_BYTES + name.length;
    if (room < 0) return headers.slice(0, index);
    if (value !== null && value.length > room) return [...headers.slice(0, index), [name, beginning(value, room)]];
    room -= value?.length ?? 0;
  }
  return headers;
}
