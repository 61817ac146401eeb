import type { Instant, Ports } from '@moldau/core';

/** Resolves after `ms` of virtual time, or never if the process dies first. */
export function sleep({ clock, timers }: Pick<Ports, 'clock' | 'timers'>, ms: number): Promise<void> {
  return new Promise((resolve) => void timers.at((clock.now() + ms) as Instant, resolve));
}
