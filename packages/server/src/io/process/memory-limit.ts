import { totalmem } from 'node:os';

/** The bytes that this process may use: the limit of its container, or else the memory of the machine. */
export function memoryLimit(): number {
  return Math.min(process.constrainedMemory() || Number.POSITIVE_INFINITY, totalmem());
}
