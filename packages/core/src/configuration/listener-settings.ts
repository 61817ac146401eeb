// Per-listener settings: `listener.name.NAME.X`, and `listener.name.NAME.MECHANISM.X` for one SASL mechanism.
import type { Configuration } from './configuration.ts';
import { nodeSettings } from './node-settings.ts';
import type { Setting, Settings } from './setting.ts';

const LISTENER_PREFIX = 'listener.name.';
export const MECHANISMS = ['plain', 'scram-sha-256', 'scram-sha-512', 'oauthbearer', 'gssapi'] as const;

/** The settings that a listener can override. */
export const settingsOfListener: Settings = Object.fromEntries(
  Object.entries<Setting>(nodeSettings).filter(([, { per }]) => per !== undefined),
);

/** Returns the most specific value: the mechanism's, else the listener's, else the node's. */
export function listenerSetting<Name extends keyof Configuration>(
  configuration: Configuration,
  name: Name,
  listener: string,
  mechanism?: string,
): Configuration[Name] {
  return configuration[listenerSettingName(configuration, name, listener, mechanism) as Name];
}

/** Returns the name under which the value of `listenerSetting` was given, for use in messages. */
export function listenerSettingName(
  configuration: Configuration,
  name: keyof Configuration,
  listener: string,
  mechanism?: string,
): string {
  const nearest = [...(mechanism === undefined ? [] : [`${listener}.${mechanism}`]), listener];
  return nearest.map((owner) => listenerKey(owner, name)).find((key) => Object.hasOwn(configuration, key)) ?? name;
}

export function listenerKey(listener: string, name: string): string {
  return `${LISTENER_PREFIX}${listener.toLowerCase()}.${name}`;
}

/**
 * Returns the definition of a `listener.name.…` key, which must be in canonical spelling. The result is dynamic only if
 * the underlying setting is marked `reloads`.
 */
export function listenerRow(key: string): Setting | undefined {
  const [, rest] = /^listener\.name\.[a-z0-9_-]+\.(.+)$/.exec(key) ?? [];
  if (rest === undefined) return undefined;
  const mechanism = MECHANISMS.find((name) => rest.startsWith(`${name}.`));
  const name = mechanism === undefined ? rest : rest.slice(mechanism.length + 1);
  if (!Object.hasOwn(settingsOfListener, name)) return undefined;
  const { scope: _ofNode, ...row } = settingsOfListener[name]!;
  if (mechanism !== undefined && row.per !== 'mechanism') return undefined;
  return row.reloads ? { ...row, scope: 'per-broker' } : row;
}
