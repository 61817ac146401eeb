import type { LogFields } from '@moldau/core';
import { CHECKED_TOPIC } from '../client/checked-topic.ts';
import { EXPENDABLE_TOPIC } from '../client/expendable-topic.ts';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';
import type { Violation } from './violation.ts';

/**
 * S3: a node reports a log as corrupt only if a fault has damaged it. Re-replication would otherwise hide the mistake.
 * Two topics are exempt, because faults also remove and replace their files.
 */
export function falseCorruption(machine: SimulatedMachine, message: string, fields?: LogFields): Violation | undefined {
  if (!message.startsWith('log is corrupt')) return undefined;
  const directory = String(fields?.path);
  if ([CHECKED_TOPIC, EXPENDABLE_TOPIC].some((topic) => directory.includes(`/${topic}-`))) return undefined;
  for (const [path, file] of machine.disk.files())
    if (path.startsWith(`${directory}/`) && file.isDamaged) return undefined;
  return {
    check: 'S3 an intact log is not corrupt',
    what: `${machine.name}: ${directory} at offset ${fields?.offset}`,
  };
}
