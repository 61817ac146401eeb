import { pushAll } from '../long-lists.ts';
import type { GivenSetting } from './given-setting.ts';
import { HOUR, MINUTE } from './setting.ts';

/**
 * Aliases of settings. `times` converts the unit. If one source gives several names of a setting, the canonical name
 * takes precedence, and then the first alias in this list.
 */
const alternativeNames: readonly { readonly name: string; readonly of: string; readonly times?: number }[] = [
  { name: 'broker.id', of: 'node.id' },
  { name: 'log.dir', of: 'log.dirs' },
  { name: 'log.retention.minutes', of: 'log.retention.ms', times: MINUTE },
  { name: 'log.retention.hours', of: 'log.retention.ms', times: HOUR },
  { name: 'log.roll.hours', of: 'log.roll.ms', times: HOUR },
  { name: 'log.roll.jitter.hours', of: 'log.roll.jitter.ms', times: HOUR },
  { name: 'log.flush.scheduler.interval.ms', of: 'log.flush.interval.ms' },
  { name: 'log.message.timestamp.difference.max.ms', of: 'log.message.timestamp.before.max.ms' },
  { name: 'log.message.timestamp.difference.max.ms', of: 'log.message.timestamp.after.max.ms' },
];

/** Kafka had separate host and port settings before it had listeners. */
const addressNames = ['host.name', 'port'] as const;
const advertisedNames = ['advertised.host.name', 'advertised.port'] as const;

/** All aliases except the legacy address names, which are too short for typo detection. */
export const aliasNames = alternativeNames.map(({ name }) => name);
export const legacyAddressNames = [...addressNames, ...advertisedNames];

/** Returns the canonical name of a setting, and the value converted to its unit. */
export function toCanonicalName(name: string, text: string): { readonly name: string; readonly text: string } {
  const other = alternativeNames.find((alternative) => alternative.name === name);
  return other === undefined ? { name, text } : { name: other.of, text: scale(text, other.times) };
}

/**
 * Converts the settings of one source to canonical names and units, and notes each alias that is overridden. `secured`
 * is passed for a node with TLS or SASL, and holds the settings of all sources. It keeps the PLAINTEXT listener that
 * `port` and `host.name` form from replacing a secured one in another source.
 */
export function withCanonicalNames(
  given: ReadonlyMap<string, GivenSetting>,
  notes: string[],
  secured?: ReadonlyMap<string, GivenSetting>,
): Map<string, GivenSetting> {
  const settings = new Map(given);
  for (const { name, of, times } of alternativeNames) {
    const other = given.get(name);
    if (other === undefined) continue;
    settings.delete(name);
    const winner = settings.get(of);
    if (winner === undefined) settings.set(of, { ...other, text: scale(other.text, times) });
    else notes.push(`${other.origin}: not used, ${winner.origin} is set too`);
  }
  withListener(settings, 'listeners', addressNames, notes, secured);
  withListener(settings, 'advertised.listeners', advertisedNames, notes, secured);
  return settings;
}

/** Converts a value to the canonical unit. Zero and negative values are sentinels, and stay as they are. */
function scale(text: string, times = 1): string {
  const value = Number(text);
  return value > 0 && times !== 1 ? String(value * times) : text;
}

/** Combines the legacy host and port into one listener, unless listeners are configured. */
function withListener(
  settings: Map<string, GivenSetting>,
  name: string,
  [hostName, portName]: readonly [host: string, port: string],
  notes: string[],
  secured: ReadonlyMap<string, GivenSetting> | undefined,
): void {
  const host = settings.get(hostName);
  const port = settings.get(portName);
  settings.delete(hostName);
  settings.delete(portName);
  const winner = settings.get(name) ?? secured?.get(name);
  const old = [host, port].filter((setting) => setting !== undefined);
  if (winner !== undefined)
    pushAll(
      notes,
      old.map(({ origin }) => `${origin}: not used, ${winner.origin} is set too`),
    );
  else if (old[0] !== undefined)
    settings.set(name, { ...old[0], text: `PLAINTEXT://${host?.text ?? ''}:${port?.text ?? '9092'}` });
}
