import type { FileRegion, Part } from './ports.ts';

export function isRegion(part: Part): part is FileRegion {
  return !ArrayBuffer.isView(part);
}
