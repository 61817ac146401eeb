import { reasonWithoutEffect } from '@moldau/core';
import { printNotice } from './print.ts';

/** Reports on stderr the topic settings that are stored but have no effect. */
export function noteWithoutEffect(settings: Readonly<Record<string, string>>): void {
  for (const [name, value] of Object.entries(settings)) {
    const reason = reasonWithoutEffect(name);
    if (reason !== undefined) printNotice(`${name}=${value} has no effect: ${reason}`);
  }
}
