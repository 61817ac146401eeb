import { crc32c } from '@moldau/records';

/**
 * A row of `state.mdb` is JSON, followed by a CRC-32C of its key and that JSON. The checksum is written in the four
 * characters that JSON treats as whitespace. So older versions read such a row, and drop the checksum when they change it.
 */
const DIGITS = ' \t\n\r';
const CHECKSUM_LENGTH = 16;

export function encodeRow(key: string, json: string): string {
  const checksum = crc32c(Buffer.from(`${key}\0${json}`));
  let digits = '';
  for (let shift = 2 * (CHECKSUM_LENGTH - 1); shift >= 0; shift -= 2) digits += DIGITS[(checksum >>> shift) & 3];
  return json + digits;
}

/** False for a row that an older version wrote. */
export function hasChecksum(row: string): boolean {
  return DIGITS.includes(row.slice(-1));
}

/** Returns undefined if the row is corrupt. */
export function decodeRow(key: string, row: string): unknown {
  if (hasChecksum(row) && encodeRow(key, row.slice(0, -CHECKSUM_LENGTH)) !== row) return undefined;
  try {
    return JSON.parse(row);
  } catch {
    return undefined;
  }
}
