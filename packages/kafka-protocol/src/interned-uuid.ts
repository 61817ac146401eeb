import type { Uuid } from '@moldau/core';

const SLOTS = 4096;

interface Slot {
  readonly a: number;
  readonly b: number;
  readonly c: number;
  readonly d: number;
  readonly uuid: Uuid;
}

/**
 * A direct-mapped cache: each slot keeps its latest UUID. It needs no bookkeeping, and a miss costs only a conversion.
 */
const slots: (Slot | undefined)[] = new Array(SLOTS).fill(undefined);

/** Reads the UUID at `at`. Equal UUIDs return the same string object until another UUID takes their slot. */
export function internedUuid(buffer: Buffer, at: number): Uuid {
  const a = buffer.readInt32BE(at);
  const b = buffer.readInt32BE(at + 4);
  const c = buffer.readInt32BE(at + 8);
  const d = buffer.readInt32BE(at + 12);
  const index = (a ^ b ^ c ^ d) & (SLOTS - 1);
  const slot = slots[index];
  if (slot !== undefined && slot.a === a && slot.b === b && slot.c === c && slot.d === d) return slot.uuid;
  const uuid = buffer.toString('base64url', at, at + 16) as Uuid;
  slots[index] = { a, b, c, d, uuid };
  return uuid;
}
