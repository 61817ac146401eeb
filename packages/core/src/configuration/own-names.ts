import { pushAll } from '../long-lists.ts';
import type { GivenSetting } from './given-setting.ts';
import { HOUR, MINUTE } from './setting.ts';

/**
 * Other names of settings, in another unit where `times` is given. Where several names of one setting are given in the
 * same place, the setting's own wins, then the first here.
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

/** Host and port were settings of their own before there were listeners. */
const addressNames = ['host.name', 'port'] as const;
const advertisedNames = ['advertised.host.name', 'advertised.port'] as const;

/** Every name that is read for another; those of addresses are so short that they are like anything. */
export const otherNames = alternativeNames.map(({ name }) => name);
export const oldNamesOfAddresses = [...addressNames, ...advertisedNames];

/** The own name of a setting, and the value in its unit. */
export function underOwnName(name: string, text: string): { readonly name: string; readonly text: string } {
  const other = alternativeNames.find((alternative) => alternative.name === name);
  return other === undefined ? { name, text } : { name: other.of, text: scale(text, other.times) };
}

/**
 * Puts every setting of one source under its own name and unit; a name that lost to a better one is noted. `secured` has the
 * settings of all sources of a node with TLS or SASL: `port` and `host.name` make a PLAINTEXT listener, which never replaces those.
 */
export function withOwnNames(
  given: ReadonlyMap<string, GivenSetting>,
  notes: string[],
  secured?: ReadonlyMap<string, GivenSetting>,
): Map<string, GivenSetting> {
  const settings = new Map(given);
  for (const { name, of, times } of alternativeNames) {
    const other = given.get(name);
    if (other === undefined) continue;
    settings.delete(name);
    const better = settings.get(of);
    if (better === undefined) settings.set(of, { ...other, text: scale(other.text, times) });
    else notes.push(`${other.origin}: not used, ${better.origin} is set too`);
  }
  withListener(settings, 'listeners', addressNames, notes, secured);
  withListener(settings, 'advertised.listeners', advertisedNames, notes, secured);
  return settings;
}

/** Zero and below mean something of their own and have no unit. */
function scale(text: string, times = 1): string {
  const value = Number(text);
  return value > 0 && times !== 1 ? String(value * times) : text;
}

/** Makes one listener of them, unless there are listeners. */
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
  const better = settings.get(name) ?? secured?.get(name);
  const old = [host, port].filter((setting) => setting !== undefined);
  if (better !== undefined)
    pushAll(
      notes,
      old.map(({ origin }) => `${origin}: not used, ${better.origin} is set too`),
    );
  else if (old[0] !== undefined)
    settings.set(name, { ...old[0], text: `PLAINTEXT://${host?.text ?? ''}:${port?.text ?? '9092'}` });
}
