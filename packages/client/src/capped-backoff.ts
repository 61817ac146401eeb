import { type ClientConfiguration, optionName } from '@moldau/core';
import type { ClientPorts } from './client-ports.ts';
import type { Backoff } from './consumer/run-options.ts';
import { warnOnce } from './warn-once.ts';

const SETTINGS = [
  ['retry.backoff.ms', 'retry.backoff.max.ms'],
  ['reconnect.backoff.ms', 'reconnect.backoff.max.ms'],
] as const;

/** Warns once if the longest delay of a backoff is below its first. The client then applies the longest. */
export function warnIfCapped(
  warn: ClientPorts['warn'],
  { initialMs = 0, maxMs }: Backoff = {},
  [first, max] = ['backoff.initialMs', 'backoff.maxMs'],
): void {
  if (maxMs === undefined || maxMs >= initialMs) return;
  const effect = `so no delay is longer than ${maxMs} ms; raise ${max}, which is in milliseconds`;
  warnOnce(warn, `${max}=${maxMs} is below the first delay, ${first}=${initialMs}, ${effect}`);
}

/** Checks the backoffs among the client settings. */
export function warnIfSettingsCapped(warn: ClientPorts['warn'], configuration: ClientConfiguration): void {
  for (const [first, max] of SETTINGS)
    warnIfCapped(warn, { initialMs: configuration[first], maxMs: configuration[max] }, [
      optionName(first),
      optionName(max),
    ]);
}
