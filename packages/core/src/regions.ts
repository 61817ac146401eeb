import { invariant } from './invariant.ts';
import type { FileRegion, Part } from './ports.ts';

export function isRegion(part: Part): part is FileRegion {
  return !ArrayBuffer.isView(part);
}

/** Asserts that the parts contain no file region, for a stream that does not accept regions. */
export function onlyBuffers<Bytes extends Uint8Array>(parts: readonly (Bytes | FileRegion)[]): Bytes[] {
  invariant(!parts.some(isRegion), 'regions go only to streams that take them');
  return parts as Bytes[];
}
