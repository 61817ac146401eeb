import type { Random, Uuid } from '@moldau/core';

/** Operators give a remote id to commands, which would take a leading hyphen for an option. */
export function drawRemoteId(random: Pick<Random, 'uuid'>): Uuid {
  for (;;) {
    const id = random.uuid();
    if (!id.startsWith('-')) return id;
  }
}
