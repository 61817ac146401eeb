import { getOrCreate } from '@moldau/core';
import type { ClientPorts } from './client-ports.ts';

/** An application may generate the names that a warning is about. */
const SUBJECTS_MAX = 1000;

/** The subjects that each client has warned of, by its `warn` port. */
const warned = new WeakMap<object, Set<string>>();

/** Warns once for each subject and client. `describe` is no longer called once it has returned a message. */
export function warnOnce(
  warn: ClientPorts['warn'],
  subject: string,
  describe: () => string | undefined = () => subject,
): void {
  if (warn === undefined) return;
  const subjects = getOrCreate(warned, warn, () => new Set<string>());
  const message = subjects.has(subject) || subjects.size >= SUBJECTS_MAX ? undefined : describe();
  if (message === undefined) return;
  subjects.add(subject);
  warn(message);
}
