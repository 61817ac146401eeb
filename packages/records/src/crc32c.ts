import { nativeModule } from './native-module.ts';

type Crc32c = (bytes: Uint8Array, seed: number) => number;

/**
 * The native implementations, fastest first. Either may be missing: Moldau's own addon exists only where it was
 * compiled, and `@node-rs/crc32` lacks builds for some platforms.
 */
const NATIVE = [`@moldau/records/crc32c-${process.platform}-${process.arch}.node`, '@node-rs/crc32'];
let fastest: Crc32c | undefined;

/** Computes the unsigned CRC-32C (Castagnoli). `seed` is the checksum of the preceding bytes. */
export function crc32c(bytes: Uint8Array, seed = 0): number {
  fastest ??= nativeRoutines().next().value ?? crc32cByTable;
  return fastest(bytes, seed);
}

/** Yields the native implementations that work on this machine, loading each on demand. */
export function* nativeRoutines(): Generator<Crc32c, undefined> {
  for (const name of NATIVE) {
    const routine = routineOf(name);
    if (routine !== undefined) yield routine;
  }
}

function routineOf(name: string): Crc32c | undefined {
  try {
    return nativeModule<{ crc32c?: Crc32c }>(name)().crc32c;
  } catch {
    return undefined;
  }
}

const POLYNOMIAL = 0x82f63b78;
const table = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ POLYNOMIAL : crc >>> 1;
  return crc;
});

export function crc32cByTable(bytes: Uint8Array, seed = 0): number {
  let crc = ~seed;
  for (let i = 0; i < bytes.length; i++) crc = table[(crc ^ bytes[i]!) & 0xff]! ^ (crc >>> 8);
  return ~crc >>> 0;
}
