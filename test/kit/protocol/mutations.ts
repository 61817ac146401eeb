import type { SeededRandom } from '@moldau/simulator';

/** The bytes of one write. */
export interface Attack {
  readonly bytes: Buffer;
  /** True if the size prefix is correct, so that the node must respond or close the connection. */
  readonly isWhole: boolean;
}

const SIZE_BYTES = 4;
/** The size, API key, version, correlation id, client id 'fuzz' with its length, and the count of tagged fields. */
const HEADER_BYTES = SIZE_BYTES + 10 + 'fuzz'.length + 1;
/** Extreme lengths and counts, encoded as fixed-width integers and as varints. */
const extremeLengths = [
  'ffffffff',
  '7fffffff',
  '80000000',
  '00ffffff',
  '7fff',
  'ffff',
  'ffffffff0f',
  '8080808008',
  '80808001',
  '00',
];

type Mutation = (random: SeededRandom, frame: Buffer, other: Buffer) => Buffer;

const flipBits: Mutation = (random, frame) => {
  const flipped = Buffer.from(frame);
  for (let left = 1 + random.integer(4); left > 0; left--)
    flipped[random.integer(flipped.length)]! ^= 1 << random.integer(8);
  return flipped;
};

const truncate: Mutation = (random, frame) => frame.subarray(0, random.integer(frame.length));

const overwriteLength: Mutation = (random, frame) => {
  const length = Buffer.from(extremeLengths[random.integer(extremeLengths.length)]!, 'hex');
  const at = random.integer(frame.length);
  return Buffer.concat([frame.subarray(0, at), length, frame.subarray(at + length.length)]);
};

const splice: Mutation = (random, frame, other) =>
  Buffer.concat([frame.subarray(0, random.integer(frame.length)), other.subarray(random.integer(other.length))]);

const mutations = [flipBits, flipBits, truncate, overwriteLength, overwriteLength, splice];

/** Flips bits, truncates the bytes, overwrites some with an extreme length, or splices in bytes of `other`. */
export const damage: Mutation = (random, bytes, other) =>
  bytes.length === 0 ? bytes : mutations[random.integer(mutations.length)]!(random, bytes, other);

/** Of ten frames, one is unchanged, six keep a valid size and header, and three may be corrupted anywhere. */
export function mutate(random: SeededRandom, frame: Buffer, other: Buffer): Attack {
  const draw = random.integer(10);
  if (draw === 0) return { bytes: frame, isWhole: true };
  if (draw > 6) {
    const bytes = damage(random, frame, other);
    return { bytes, isWhole: bytes.length >= SIZE_BYTES && bytes.readInt32BE(0) === bytes.length - SIZE_BYTES };
  }
  const body = frame.subarray(HEADER_BYTES);
  const bytes = Buffer.concat([
    frame.subarray(0, HEADER_BYTES),
    damage(random, body, other.length > HEADER_BYTES ? other.subarray(HEADER_BYTES) : other),
  ]);
  bytes.writeInt32BE(bytes.length - SIZE_BYTES, 0);
  return { bytes, isWhole: true };
}
