import type { SimulatedMachine } from '../machine/simulated-machine.ts';
import { LOG_DIRECTORY } from './stored-batches.ts';
import type { Violation } from './violation.ts';

/** A broker looks at its disks about once a second, and the calls that have queued up take some time too. */
const NOTICE_MS = 3000;

/** O15: a stall takes a directory offline only while its disk has a fault, and never the home directory. */
export function falseStall({ name, disk }: SimulatedMachine, directory: string, now: number): Violation | undefined {
  if (directory !== LOG_DIRECTORY && disk.troubledUntil > now - NOTICE_MS) return undefined;
  return { check: 'O15 only a hung directory goes offline', what: `${name} has given up ${directory}` };
}
