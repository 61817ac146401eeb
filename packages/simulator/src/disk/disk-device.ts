import type { IoError } from '@moldau/core';
import type { Life } from '../kernel/life.ts';
import type { WallClock } from '../kernel/simulated-clock.ts';
import type { DirectoryTree } from './directory-tree.ts';

export type DiskOperation = 'read' | 'write' | 'fdatasync' | 'metadata';

/**
 * Does a share of an operation, 0 to 1: a crash may find it done, half done or not begun. What cannot be halved is done
 * at 1 only.
 */
export type Perform = (share: number, failed: boolean) => IoError | null;

/** The part of a simulated disk that a mounted file system uses. */
export interface DiskDevice {
  readonly tree: DirectoryTree;
  readonly capacity: number;
  readonly used: number;
  readonly tellsOfPages: boolean;
  readonly wall: Pick<WallClock, 'read'>;
  excess(growth: number): number;
  submit(
    life: Life,
    kind: DiskOperation,
    path: string,
    perform: Perform,
    done: (error: IoError | null) => void,
    bytes?: number,
  ): void;
}

/** As Node reports a failed system call. */
export function ioError(code: string, what: string): IoError & Error {
  return Object.assign(new Error(`${code}: ${what}`), { code });
}
