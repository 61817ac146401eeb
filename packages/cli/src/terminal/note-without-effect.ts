import { reasonWithoutEffect } from '@moldau/core';
import { printNotice } from './print.ts';

/** Of a topic's settings, names on stderr those that are kept and change nothing. */
export function noteWithoutEffect(settings: Readonly<Record<string, string>>): void {
  for (const [name, value] of Object.entries(settings)) {
    const reason = reasonWithoutEffect(name);
    if (reason !== undefined) printNotice(`${name}=${value} changes nothing so far: ${reason}`);
  }
}
