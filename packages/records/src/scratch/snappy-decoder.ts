import { type Copy, copyForward, DECLINED, INPUT_START, loadInput, scratchView } from './scratch-buffer.ts';

export const XERIAL_MAGIC: Buffer = Buffer.from([0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0x00]);
/** Normal blocks have 32 KiB. The limit stops a flood of tiny blocks from wasting CPU time. */
export const XERIAL_BLOCKS_MAX = 10_000;

const MAGIC_START = XERIAL_MAGIC.readInt32BE(0);
const MAGIC_END = XERIAL_MAGIC.readInt32BE(4);
const HEADER_BYTES = 16;

const decodeElements = elementDecoder(scratchView, copyForward);

/** The ScratchDecoder for one raw Snappy block, or for one stream in xerial framing. */
export function decodeSnappy(source: Buffer, start: number, end: number, maxBytes: number): number {
  const view = scratchView;
  const inputEnd = loadInput(source, start, end);
  if (inputEnd === DECLINED) return DECLINED;
  if (view.getInt32(INPUT_START) !== MAGIC_START || view.getInt32(INPUT_START + 4) !== MAGIC_END)
    return decodeBlock(INPUT_START, inputEnd, 0, maxBytes);
  let size = 0;
  let at = INPUT_START + HEADER_BYTES;
  for (let blocks = 0; at < inputEnd && blocks < XERIAL_BLOCKS_MAX; blocks++) {
    const bytes = view.getInt32(at);
    at += 4;
    if (bytes <= 0 || bytes > inputEnd - at) return DECLINED;
    size = decodeBlock(at, at + bytes, size, maxBytes);
    if (size === DECLINED) return DECLINED;
    at += bytes;
  }
  return at === inputEnd ? size : DECLINED;
}

/** Appends a block to `size` bytes of output, and returns the new size. The block starts with its size as a varint. */
function decodeBlock(start: number, end: number, size: number, maxBytes: number): number {
  let declared = 0;
  for (let at = start, shift = 0; at < end && shift < 28; shift += 7) {
    const byte = scratchView.getUint8(at++);
    declared |= (byte & 0x7f) << shift;
    if (byte < 0x80) return declared > maxBytes - size ? DECLINED : decodeElements(at, end, size, size + declared);
  }
  return DECLINED;
}

/** Returns a function that decodes elements, which must fill the output from `outputStart` to exactly `outputEnd`. */
function elementDecoder(view: DataView, copy: Copy) {
  // The two lowest bits of an element's tag. A copy has a distance of one, two or four bytes.
  const LITERAL = 0;
  const COPY_1 = 1;
  const COPY_2 = 2;
  // A longer literal has its length in the one to four bytes after the tag.
  const SHORT_LITERAL_BYTES_MAX = 60;
  return (start: number, end: number, outputStart: number, outputEnd: number): number => {
    let at = start | 0;
    let to = outputStart | 0;
    while (at < end) {
      const tag = view.getUint8(at++);
      const kind = tag & 3;
      let length = (tag >> 2) + 1;
      let from: number;
      if (kind === LITERAL) {
        if (length > SHORT_LITERAL_BYTES_MAX) {
          const lengthBytes = length - SHORT_LITERAL_BYTES_MAX;
          if (lengthBytes === 4) return DECLINED; // Only literals above 16 MiB need four bytes.
          length = (view.getInt32(at, true) & ((1 << (8 * lengthBytes)) - 1)) + 1;
          at += lengthBytes;
        }
        if (length > end - at) return DECLINED;
        from = at;
        at += length;
      } else {
        let distance: number;
        if (kind === COPY_1) {
          length = ((tag >> 2) & 7) + 4;
          distance = ((tag >> 5) << 8) | view.getUint8(at++);
        } else if (kind === COPY_2) {
          distance = view.getUint16(at, true);
          at += 2;
        } else {
          distance = view.getInt32(at, true);
          at += 4;
        }
        if (distance <= 0 || distance > to - outputStart) return DECLINED;
        from = to - distance;
      }
      if (length > outputEnd - to) return DECLINED;
      copy(from, to, length);
      to += length;
    }
    return at === end && to === outputEnd ? to : DECLINED;
  };
}
