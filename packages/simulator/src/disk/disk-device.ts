import type { IoError } from '@moldau/core';
import type { Incarnation } from '../kernel/incarnation.ts';
import type { WallClock } from '../kernel/simulated-clock.ts';
import type { DirectoryTree } from './directory-tree.ts';

export type DiskOperation = 'read' | 'write' | 'fdatasync' | 'metadata';

/**
 * Applies a disk operation. `share` is the fraction that completed, from 0 to 1, because a crash can interrupt it;
 * atomic operations take effect only at 1. `failed` means that an I/O error was injected.
 */
export type Perform = (share: number, failed: boolean) => IoError | null;

/** The part of a simulated disk that a mounted file system uses. */
export interface DiskDevice {
  readonly tree: DirectoryTree;
  readonly capacity: number;
  readonly used: number;
  readonly reportsPageCache: boolean;
  readonly lacksDescriptors: boolean;
  readonly wall: Pick<WallClock, 'read'>;
  excess(growth: number): number;
  submit(
    incarnation: Incarnation,
    kind: DiskOperation,
    path: string,
    perform: Perform,
    done: (error: IoError | null) => void,
    bytes?: number,
  ): void;
}

/** Creates an error like the one Node.js reports for a failed system call. */
export function ioError(code: string, what: string): IoError & Error {
  return Object.assign(new Error(`${code}: ${what}`), { code });
}
