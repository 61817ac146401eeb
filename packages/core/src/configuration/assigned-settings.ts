// `moldau up` and `startCluster` start several nodes from one set of settings, and assign each node its own id,
// directories and addresses. This file reconciles the user's settings with those assigned values.
import { listOf } from '../text/lists.ts';
import type { GivenSetting } from './given-setting.ts';
import { isSecured } from './security-checks.ts';
import { listenerProtocol, type SecurityProtocol } from './security-protocol.ts';

type Given = ReadonlyMap<string, GivenSetting>;

/** One entry of `listeners` or `advertised.listeners`. */
export interface ListenerEntry {
  readonly name: string;
  readonly protocol: SecurityProtocol;
  /** An IPv6 address has no brackets here. An empty host means all interfaces. */
  readonly host: string;
  readonly port: number;
}

/** The one client listener that each node serves, at the address that it is assigned. */
export interface ClientListenerChoice {
  readonly name: string;
  readonly protocol: SecurityProtocol;
  /** The entries of `listeners`, those of controllers included. */
  readonly listeners: readonly ListenerEntry[];
  /** The entries of `advertised.listeners`. */
  readonly advertised: readonly ListenerEntry[];
}

/**
 * Chooses the name and protocol of the client listener: those of the given TLS or SASL listener, or else PLAINTEXT.
 * Returns an error if a single listener cannot replace the given ones.
 */
export function chooseClientListener(given: Given): ClientListenerChoice | { readonly error: string } {
  const map = { 'listener.security.protocol.map': listIn(given, 'listener.security.protocol.map') };
  const entries = { listeners: [] as ListenerEntry[], 'advertised.listeners': [] as ListenerEntry[] };
  for (const [setting, parsed] of Object.entries(entries)) {
    for (const text of listIn(given, setting)) {
      const [, name, bracketed, host, port] = /^([\w-]+):\/\/(?:\[([^\]]*)\]|([^:\s]*)):(\d{1,5})$/.exec(text) ?? [];
      if (name === undefined)
        return { error: `${settingLabel(given, setting)} contains '${text}'; write each listener as NAME://host:port` };
      const protocol = listenerProtocol(map, name);
      parsed.push({ name: name.toUpperCase(), protocol, host: bracketed ?? host!, port: Number(port) });
    }
  }
  const { listeners, 'advertised.listeners': advertised } = entries;
  const ofControllers = listIn(given, 'controller.listener.names').map((name) => name.toUpperCase());
  const clients = [...listeners, ...advertised].filter(({ name }) => !ofControllers.includes(name));
  const names = [...new Set(clients.map(({ name }) => name))];
  const secured = clients.find(({ protocol }) => protocol !== 'PLAINTEXT');
  const { name, protocol } = secured ?? { name: 'PLAINTEXT', protocol: listenerProtocol(map, 'PLAINTEXT') };
  const isSetBy = (setting: string) => listIn(given, setting).length > 0;
  const label = Object.keys(entries)
    .filter(isSetBy)
    .map((setting) => settingLabel(given, setting))
    .join(' and ');
  if (secured !== undefined && names.length > 1)
    return {
      error: `${label}: each node gets one client listener, so ${names.join(', ')} cannot all be served; keep only ${name}, or run each node with moldau server FILE`,
    };
  if (listeners.length > 0 && names.length === 0 && protocol === 'PLAINTEXT' && isSecured(given))
    return {
      error: `${label}: there is no client listener, and the one that each node gets would be PLAINTEXT; add one such as SSL://:9092, or run the node with moldau server FILE`,
    };
  return { name, protocol, listeners, advertised };
}

/**
 * Returns the given settings that at least one node overrides. `assigned` has each node's `name=value` pairs, and a
 * later pair wins.
 */
export function overriddenSettings(given: Given, assigned: readonly (readonly string[])[]): string[] {
  const ofNodes = assigned.map((sets) => new Map(sets.map((set) => set.split(/=(.*)/s, 2) as [string, string])));
  const differs = (name: string, value: string | undefined) =>
    value !== undefined && listIn(given, name).join() !== value;
  return [...given.keys()].filter((name) => ofNodes.some((values) => differs(name, values.get(name))));
}

/** Names a setting for a message, with the variable or the other name that set it: `KAFKA_LOG_DIRS (log.dirs)`. */
export function settingLabel(given: Given, name: string): string {
  const origin = given.get(name)?.origin ?? name;
  return origin === name || origin === `--set ${name}` ? name : `${origin} (${name})`;
}

function listIn(given: Given, setting: string): string[] {
  return listOf(given.get(setting)?.text ?? '');
}
