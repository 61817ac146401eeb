import type { LogFields } from '@moldau/core';
import { CHECKED_TOPIC } from '../client/checked-topic.ts';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';
import type { Violation } from './violation.ts';

/**
 * S3: a node reports a log as corrupt only if a fault has damaged it. Re-replication would otherwise hide the mistake.
 * The checked topic is exempt, because faults also remove and replace its files.
 */
export function falseCorruption(machine: SimulatedMachine, message: string, fields?: LogFields): Violation | undefined {
  if (!message.startsWith('log is corrupt')) return undefined;
  const directory = String(fields?.path);
  if (directory.includes(`/${CHECKED_TOPIC}-`)) return undefined;
  for (const [path, file] of machine.disk.files())
    if (path.startsWith(`${directory}/`) && file.isDamaged) return undefined;
  return {
    check: 'S3 an intact log is not corrupt',
    what: `${machine.name}: ${directory} at offset ${fields?.offset}`,
  };
}
