import { listOf } from '../text/lists.ts';
import type { GivenSetting } from './given-setting.ts';
import { listenerRow } from './listener-settings.ts';
import { networkSettings } from './network-settings.ts';
import { nodeSettings } from './node-settings.ts';
import { placeholderIn, placeholderInClientValue, placeholderInText } from './placeholders.ts';
import { mappedProtocols, SECURITY_PROTOCOLS, securityProtocolNamed } from './security-protocol.ts';
import type { Setting, Settings } from './setting.ts';

const MAP = 'listener.security.protocol.map';
const HTTP_MECHANISMS = 'listener.name.http.sasl.enabled.mechanisms';
const notPlain = /^(?!plaintext$)./i;

type Given = ReadonlyMap<string, GivenSetting>;

/** Returns one error for each requested security feature that the node's other settings would disable. */
export function securityErrors(given: Given): string[] {
  const unknown = securedListeners(given).flatMap(({ name, protocol }) =>
    securityProtocolNamed(protocol) === undefined
      ? `${given.get(MAP)?.origin}: ${name}:${protocol} has an unknown security protocol; use one of ${SECURITY_PROTOCOLS.join(', ')}`
      : [],
  );
  const unmapped = withoutProtocol(given, (name) => isSecured(given) || isMeantToBeSecured(given, name));
  return [
    ...unmapped,
    ...withoutAuthorizer(given),
    ...customPrincipalBuilder(given),
    ...placeholders(given),
    ...unknown,
  ];
}

/**
 * Whether the listener's name or the node's keys and passwords suggest that it should be secured. Keys and passwords do
 * not count for a controller listener, because Kafka lets that one default to PLAINTEXT.
 */
function isMeantToBeSecured(given: Given, listener: string): boolean {
  const hasKeys = [...given].some(
    ([name, { text }]) => /(?:ssl\.keystore\.(?:location|key)|sasl\.jaas\.config)$/.test(name) && text.trim() !== '',
  );
  const isControllerListener = usedListeners(given, ['controller.listener.names']).has(listener);
  return /^(?:SSL|SASL|TLS)/.test(listener) || (hasKeys && !isControllerListener);
}

/** Whether a setting matters only with TLS or SASL. An unsecured node must start whatever value such a setting has. */
export function isTlsOrSaslSetting(name: string): boolean {
  return /^(?:ssl\.|sasl\.|listener\.name\.|connections\.max\.reauth\.ms$|connection\.failed\.authentication\.)/.test(
    name,
  );
}

/** Returns a predicate for the settings whose security feature is disabled on this node. */
export function disabledSecuritySettings(given: Given): (name: string) => boolean {
  const hasAuthorizer = Boolean(given.get('authorizer.class.name')?.text.trim());
  const isOpen = !isSecured(given) && !given.has(HTTP_MECHANISMS);
  return (name) =>
    isOpen &&
    (isTlsOrSaslSetting(name) ||
      (!hasAuthorizer && /^(?:super\.users|allow\.everyone\.if\.no\.acl\.found)$/.test(name)));
}

/** Returns warnings for a configuration that seems to have forgotten a listener's security protocol. */
export function securityWarnings(given: Given): string[] {
  const isIdle = disabledSecuritySettings(given);
  const origins = [...given].flatMap(([name, { origin }]) => (isTlsOrSaslSetting(name) && isIdle(name) ? origin : []));
  const unused = `${origins.join(', ')}: no effect, because every listener is PLAINTEXT; enable TLS or SASL in ${MAP}`;
  return [...withoutProtocol(given, (name) => /SSL|SASL|TLS/.test(name)), ...(origins.length > 0 ? [unused] : [])];
}

/** Rejects allow.everyone.if.no.acl.found=false without an authorizer, because the operator expects ACLs to apply. */
function withoutAuthorizer(given: Given): string[] {
  const closed = given.get('allow.everyone.if.no.acl.found');
  if (closed?.text.trim().toLowerCase() !== 'false' || given.get('authorizer.class.name')?.text.trim()) return [];
  return [`${closed.origin}: without an authorizer everything is allowed; add authorizer.class.name=moldau`];
}

/** Rejects a custom principal builder. Ignoring it would change the principals, so Deny ACLs would miss their users. */
function customPrincipalBuilder(given: Given): string[] {
  const { origin, text = '' } = given.get('principal.builder.class') ?? {};
  if (!isSecured(given) || /^$|\.DefaultKafkaPrincipalBuilder$/.test(text.trim())) return [];
  return [
    `${origin}: Java classes cannot be loaded; remove it, and derive user names from SASL or ssl.principal.mapping.rules`,
  ];
}

/**
 * Rejects placeholders that a Kafka config provider or a shell should have expanded. They would be guessable passwords.
 */
function placeholders(given: Given): string[] {
  const providers = listOf(given.get('config.providers')?.text ?? '');
  const [secured, isIdle] = [isSecured(given), disabledSecuritySettings(given)];
  return [...given].flatMap(([name, { origin, text }]) => {
    const provider = secured ? providers.find((one) => text.includes(`\${${one}:`)) : undefined;
    const placeholder = isIdle(name) ? undefined : placeholderInCredential(name, text);
    if (provider !== undefined)
      return `${origin}: Java classes cannot be loaded, so the config provider ${provider} expands nothing; write the value of ${name} itself`;
    return placeholder === undefined
      ? []
      : `${origin} contains ${placeholder}, which is not expanded; write the value itself, or give the whole setting as a variable`;
  });
}

/**
 * Describes the placeholder in a sensitive setting, if any. `add.scram` is skipped here and checked where it is parsed,
 * because only the first start reads it.
 */
function placeholderInCredential(name: string, text: string): string | undefined {
  const setting: Setting | undefined = (nodeSettings as Settings)[name] ?? listenerRow(name);
  if (!setting?.sensitive || name === 'add.scram') return undefined;
  if (/(?:^|\.)ssl\.\w+\.password$/.test(name)) return placeholderInClientValue(text);
  return /(?:jaas\.config|\.url)$/.test(name) ? placeholderInText(text) : placeholderIn(text);
}

const namingListeners = [
  'listeners',
  'advertised.listeners',
  'controller.listener.names',
  'inter.broker.listener.name',
  'control.plane.listener.name',
];

/** Returns all listener names that this cluster may use, in upper case. */
export function listenerNames(given: Given): Set<string> {
  return new Set([...usedListeners(given).keys(), ...protocolsIn(given).keys(), 'PEER', 'HTTP']);
}

/** Whether any port is configured for TLS or SASL. */
export function isSecured(given: Given): boolean {
  const interBrokerProtocol = given.get('security.inter.broker.protocol')?.text.trim() ?? '';
  return securedListeners(given).length > 0 || notPlain.test(interBrokerProtocol);
}

/** Whether listener.security.protocol.map gives the peer port or the controller listener TLS or SASL. */
export function isPeerPortSecured(given: Given): boolean {
  const names = ['PEER', ...usedListeners(given, ['controller.listener.names']).keys()];
  return securedListeners(given).some(({ name }) => names.includes(name));
}

/**
 * The listeners in use that are not PLAINTEXT. Unused entries of the protocol map, as in Kafka's sample files, do not
 * count.
 */
function securedListeners(given: Given) {
  const protocols = protocolsIn(given);
  const mapOrigin = given.get(MAP)?.origin ?? MAP;
  return [...new Map([['PEER', mapOrigin], ['HTTP', mapOrigin], ...usedListeners(given)])].flatMap(([name, origin]) => {
    const protocol = protocols.get(name) ?? 'PLAINTEXT';
    return protocol === 'PLAINTEXT' ? [] : { origin, name, protocol };
  });
}

/** Returns one message for each suspicious listener that is missing from the protocol map, and would be PLAINTEXT. */
function withoutProtocol(given: Given, isSuspicious: (name: string) => boolean): string[] {
  const protocols = protocolsIn(given);
  const listened = namingListeners.filter((setting) => setting !== 'control.plane.listener.name');
  const all = SECURITY_PROTOCOLS.join(', ');
  return [...usedListeners(given, listened)].flatMap(([name, origin]) => {
    if (protocols.has(name) || !isSuspicious(name)) return [];
    const remedy = /:\d+$/.test(name)
      ? `write SSL://${name.toLowerCase()}, or another of ${all} in front`
      : `add ${name}:SSL or another of ${all} to ${MAP}`;
    return `${origin}: listener ${name} has no protocol; ${remedy}`;
  });
}

function protocolsIn(given: Given): Map<string, string> {
  return mappedProtocols({ [MAP]: given.get(MAP)?.text.split(',').filter(Boolean) ?? [] });
}

/** Maps each listener name to the origin of the first setting that mentions it. */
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
