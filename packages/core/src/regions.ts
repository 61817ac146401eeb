import { invariant } from './invariant.ts';
import type { FileRegion, Part } from './ports.ts';

export function isRegion(part: Part): part is FileRegion {
  return !ArrayBuffer.isView(part);
}

/** For a way that takes no regions, and was therefore given none. */
export function onlyBuffers<Bytes extends Uint8Array>(parts: readonly (Bytes | FileRegion)[]): Bytes[] {
  invariant(!parts.some(isRegion), 'regions go only to streams that take them');
  return parts as Bytes[];
}
