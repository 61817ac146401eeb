const SIZE_BYTES = 4;
const VERSION_AT = 6;
const NO_VERSION = 99;

/** Ways to malform a whole request. Each is applied to every version of every API. */
export const malformations: Readonly<Record<string, (frame: Buffer) => Buffer>> = {
  'a request cut short': (frame) => sized(frame.subarray(0, -1)),
  'a request with a byte too many': (frame) => sized(Buffer.concat([frame, Buffer.alloc(1)])),
  'a version that does not exist': (frame) => {
    const damaged = Buffer.from(frame);
    damaged.writeInt16BE(NO_VERSION, VERSION_AT);
    return damaged;
  },
};

function sized(frame: Buffer): Buffer {
  const damaged = Buffer.from(frame);
  damaged.writeInt32BE(frame.length - SIZE_BYTES, 0);
  return damaged;
}
