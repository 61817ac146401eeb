import type { GivenSetting } from './given-setting.ts';
import { networkSettings } from './network-settings.ts';
import { mappedProtocols, SECURITY_PROTOCOLS, securityProtocolNamed } from './security-protocol.ts';

interface Protection {
  /** What its user relies on, and what is not there yet. */
  readonly missing: string;
  /** The values that ask for it, as a pattern and in words. Any other changes nothing. */
  readonly values: RegExp;
  readonly when: string;
  /** Without such a protocol or setting it protects nothing, in Kafka neither. */
  readonly beside?: 'SSL' | 'SASL';
}

export type Protections = Readonly<Record<string, Protection>>;

const MAP = 'listener.security.protocol.map';
/** What a listener can speak. */
const spoken: readonly string[] = ['PLAINTEXT', 'SSL'];

const anything = /./;
const notPlain = /^(?!plaintext$)./i;

/**
 * Settings by which people close a cluster. A node that has one does not start until it can honour them, for their silent
 * neglect would leave data open. The protocols of its listeners are looked at as well.
 */
export const nodeProtections: Protections = {
  'security.inter.broker.protocol': { missing: 'login', values: /^sasl/i, when: 'SASL_PLAINTEXT or SASL_SSL' },
  'sasl.enabled.mechanisms': { missing: 'login', values: anything, when: 'set', beside: 'SASL' },
};

/** A client would send in plain text what was to be hidden. */
export const clientProtections: Protections = {
  'security.protocol': { missing: 'login', values: /^sasl/i, when: 'SASL_PLAINTEXT or SASL_SSL' },
};

type Given = ReadonlyMap<string, GivenSetting>;

/** One line for each protection that a node was asked for and that is not there yet. */
export function missingOnNode(given: Given): string[] {
  const listeners = securedListeners(given);
  const lines = listeners.flatMap(({ origin, name, protocol }) => {
    if (securityProtocolNamed(protocol) === undefined)
      return `${given.get(MAP)?.origin}: ${name}:${protocol} names no protocol; there are ${SECURITY_PROTOCOLS.join(', ')}`;
    if (spoken.includes(protocol)) return [];
    return `${origin}: listener ${name} is to speak ${protocol}; only ${spoken.join(' or ')} is there yet`;
  });
  const protocols = listeners.map(({ protocol }) => protocol);
  return [
    ...withoutProtocol(given),
    ...withoutAuthorizer(given),
    ...lines,
    ...missingIn(nodeProtections, given, protocols),
  ];
}

/** Who writes this expects a cluster that is closed. */
function withoutAuthorizer(given: Given): string[] {
  const closed = given.get('allow.everyone.if.no.acl.found');
  if (closed?.text.trim().toLowerCase() !== 'false' || given.get('authorizer.class.name')?.text.trim()) return [];
  return [`${closed.origin}: without an authoriser everything is allowed; add authorizer.class.name=moldau`];
}

export function missingOnClient(given: Given): string[] {
  return missingIn(clientProtections, given, []);
}

function missingIn(table: Protections, given: Given, protocols: readonly string[]): string[] {
  const asked = [...protocols];
  return Object.entries(table).flatMap(([name, { missing, values, beside = '' }]) => {
    const setting = given.get(name);
    if (setting === undefined || !values.test(setting.text.trim())) return [];
    if (beside !== '' && !asked.some((other) => other.includes(beside))) return [];
    asked.push(name);
    return `${setting.origin}: there is no ${missing} yet; take this setting out to go on without`;
  });
}

const namingListeners = [
  'listeners',
  'advertised.listeners',
  'controller.listener.names',
  'inter.broker.listener.name',
  'control.plane.listener.name',
];

/** All names that a listener of this cluster may have, in capitals. */
export function listenerNames(given: Given): Set<string> {
  return new Set([...usedListeners(given).keys(), ...protocolsIn(given).keys(), 'PEER', 'HTTP']);
}

/** Whether any port is to have TLS or a login. */
export function isSecured(given: Given): boolean {
  const amongNodes = given.get('security.inter.broker.protocol')?.text.trim() ?? '';
  return securedListeners(given).length > 0 || notPlain.test(amongNodes);
}

/** Listeners in use that are not to speak plain text. Kafka's samples also map names that no listener has. */
function securedListeners(given: Given) {
  const protocols = protocolsIn(given);
  const mapOrigin = given.get(MAP)?.origin ?? MAP;
  return [...new Map([['PEER', mapOrigin], ['HTTP', mapOrigin], ...usedListeners(given)])].flatMap(([name, origin]) => {
    const protocol = protocols.get(name) ?? 'PLAINTEXT';
    return protocol === 'PLAINTEXT' ? [] : { origin, name, protocol };
  });
}

/** A name that the map lacks is PLAINTEXT only where nothing speaks of security. */
function withoutProtocol(given: Given): string[] {
  const protocols = protocolsIn(given);
  const isWanted = isSecured(given) || [...given.keys()].some((name) => /(^|\.)(ssl|sasl)\./.test(name));
  const listened = namingListeners.filter((setting) => setting !== 'control.plane.listener.name');
  return [...usedListeners(given, listened)].flatMap(([name, origin]) =>
    protocols.has(name) || !(isWanted || /SSL|SASL|TLS/.test(name))
      ? []
      : `${origin}: listener ${name} has no protocol; add ${name}:SSL or another of ${SECURITY_PROTOCOLS.join(', ')} to ${MAP}`,
  );
}

function protocolsIn(given: Given): Map<string, string> {
  return mappedProtocols({ [MAP]: given.get(MAP)?.text.split(',').filter(Boolean) ?? [] });
}

/** With the setting that names each first. */
function usedListeners(given: Given, naming: readonly string[] = namingListeners): Map<string, string> {
  const unnamed = { text: networkSettings.listeners.default.join(), origin: given.get(MAP)?.origin ?? 'listeners' };
  const used = new Map<string, string>();
  for (const setting of naming) {
    const { text, origin } = given.get(setting) ?? (setting === 'listeners' ? unnamed : { text: '', origin: '' });
    for (const listener of text.split(',')) {
      const name = listener
        .replace(/:\/\/.*/s, '')
        .trim()
        .toUpperCase();
      if (name !== '' && !used.has(name)) used.set(name, origin);
    }
  }
  return used;
}
