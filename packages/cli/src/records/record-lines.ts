import { decodeText } from '@moldau/core';
import { CommandFailure } from '../command-failure.ts';
import { checkJsonLines } from './check-json-lines.ts';
import { LineSplitter } from './line-splitter.ts';

const NEWLINE = 10;
/** Enough bytes to detect the encoding, even if the first line is longer. */
const HEAD_BYTES = 4096;

/**
 * Yields the lines of a stream in batches, as they arrive. Throws a CommandFailure before the first line if the whole
 * input has the wrong encoding or format.
 */
export async function* recordLines(
  input: AsyncIterable<Buffer>,
  format: 'text' | 'json',
): AsyncGenerator<readonly Buffer[], void> {
  const lines = split(stripByteOrderMark(input));
  yield* format === 'json' ? checkJsonLines(lines) : lines;
}

async function* split(input: AsyncIterable<Buffer>): AsyncGenerator<readonly Buffer[], void> {
  const splitter = new LineSplitter();
  for await (const chunk of input) yield splitter.take(chunk);
  yield splitter.end();
}

/** Strips a UTF-8 byte order mark. Buffers the input until it has a whole line or HEAD_BYTES. */
async function* stripByteOrderMark(input: AsyncIterable<Buffer>): AsyncGenerator<Buffer, void> {
  let head: Buffer | undefined = Buffer.alloc(0);
  for await (const chunk of input) {
    if (head === undefined) {
      yield chunk;
      continue;
    }
    head = Buffer.concat([head, chunk]);
    if (head.length < HEAD_BYTES && !head.includes(NEWLINE)) continue;
    yield head.subarray(byteOrderMarkLength(head));
    head = undefined;
  }
  if (head !== undefined) yield head.subarray(byteOrderMarkLength(head));
}

/** Returns the length of the byte order mark. Throws for UTF-16, where splitting at `\n` would cut characters. */
function byteOrderMarkLength(head: Buffer): number {
  const end = head.indexOf(NEWLINE);
  const line = end < 0 ? head : head.subarray(0, end + 2 - (end % 2)); // include both bytes of a UTF-16 newline
  const { encoding, hadMark, text } = decodeText(line);
  const isUtf16 = encoding.startsWith('utf-16') && (hadMark || isPlainText(text, end >= 0));
  if (!isUtf16) return hadMark ? 3 : 0;
  const name = hadMark ? 'UTF-16' : encoding.toUpperCase();
  throw new CommandFailure('rejected', `the records are in UTF-16; convert them with iconv -f ${name} -t UTF-8`);
}

/** Whether decoded bytes look like real text. Binary records, such as small integers, can be mistaken for UTF-16. */
function isPlainText(text: string, endsLine: boolean): boolean {
  return /^[\t\r\x20-\uffff]{2,}\n?$/.test(text) && text.endsWith('\n') === endsLine;
}
