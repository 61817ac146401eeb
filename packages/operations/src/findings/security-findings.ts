import {
  hasSasl,
  hasTls,
  isLoopback,
  listenerKey,
  listenerProtocol,
  listOf,
  type SecurityProtocol,
  splitAddress,
} from '@moldau/core';

/** A broker's settings, from DescribeConfigs. */
export type BrokerSettings = ReadonlyMap<string, string>;

export interface ExaminedBroker {
  readonly id: number;
  readonly settings: BrokerSettings;
  /** The expiry dates of the certificates that its listeners present. */
  readonly certificateEnds: readonly Date[];
}

export interface Listener {
  readonly name: string;
  readonly protocol: SecurityProtocol;
  readonly host: string;
  readonly port: number;
}

const DAY_MS = 86_400_000;
const DAYS_LEFT_MIN = 30;
export const RENEW_CERTIFICATE = 'replace its file, or run moldau secure --renew';

/** Returns one line for each security weakness, with the affected brokers and the remedy. */
export function securityFindings(brokers: readonly ExaminedBroker[], now: Date): string[] {
  const found = brokers
    .toSorted((one, other) => one.id - other.id)
    .flatMap((broker) => [...new Set(findingsOf(broker, now))].map((text) => ({ text, id: broker.id })));
  return [...Map.groupBy(found, ({ text }) => text)].map(
    ([text, all]) => `${all.length === 1 ? 'broker' : 'brokers'} ${all.map(({ id }) => id).join(', ')}: ${text}`,
  );
}

/** Finds what only production rules out: anonymous clients beside an authorizer, and an HTTP port without TLS. */
export function strictSecurityFindings(settings: BrokerSettings): string[] {
  const listeners = listenersIn(settings, 'listeners');
  const anonymous = listeners.filter(({ name, protocol, host }) => {
    const clientAuth = settings.get(listenerKey(name, 'ssl.client.auth')) ?? settings.get('ssl.client.auth');
    return protocol === 'SSL' && !isLoopback(host) && clientAuth?.toLowerCase() !== 'required';
  });
  // By default the HTTP port has the host of the first listener, which may be a controller's.
  const first = listeners[0]?.host ?? splitAddress(settings.get('listeners')?.split(/:\/\/|,/)[1] ?? '').host;
  const hostOf = (setting: string) => (settings.get(setting) ? splitAddress(settings.get(setting)!).host : undefined);
  const httpHosts = [hostOf('http.listener') ?? first, hostOf('schema.registry.listener') ?? []].flat();
  return [
    ...(settings.get('authorizer.class.name') ? anonymous : []).map(
      ({ name }) => `listener ${name} accepts clients without authentication: ${requireClientAuth(name, settings)}`,
    ),
    ...(httpHosts.every(isLoopback) || hasTls(protocolOf(settings, 'HTTP'))
      ? []
      : ['the HTTP port is open to the network without TLS: add HTTP:SSL to listener.security.protocol.map']),
  ];
}

/** Returns the client listeners in `listeners` or `advertised.listeners`. */
export function listenersIn(settings: BrokerSettings, setting: string): Listener[] {
  const ofControllers = listOf(settings.get('controller.listener.names')?.toUpperCase() ?? '');
  return listOf(settings.get(setting) ?? '').flatMap((listener) => {
    const [typed = '', address = ''] = listener.split('://');
    const name = typed.toUpperCase();
    return ofControllers.includes(name) ? [] : { name, protocol: protocolOf(settings, name), ...splitAddress(address) };
  });
}

function protocolOf(settings: BrokerSettings, listener: string): SecurityProtocol {
  const map = { 'listener.security.protocol.map': listOf(settings.get('listener.security.protocol.map') ?? '') };
  return listenerProtocol(map, listener);
}

function findingsOf({ settings, certificateEnds }: ExaminedBroker, now: Date): string[] {
  const listeners = listenersIn(settings, 'listeners');
  const hasAuthorizer = Boolean(settings.get('authorizer.class.name'));
  return [
    ...listeners.filter(({ host }) => !isLoopback(host)).map((listener) => exposure(listener, settings, hasAuthorizer)),
    ...expiryFindings(certificateEnds, now),
    !hasAuthorizer &&
      listeners.some(({ protocol }) => hasSasl(protocol)) &&
      'there is no authorizer, so every user may do everything: set authorizer.class.name=moldau',
    hasAuthorizer &&
      settings.get('allow.everyone.if.no.acl.found') === 'true' &&
      'every user may access resources that have no ACL: remove allow.everyone.if.no.acl.found',
    hasAuthorizer &&
      !isSecured(settings) &&
      'any client of the peer port can act as a node and bypass the authorizer: set security.inter.broker.protocol',
    settings.get('peer.security.migration') === 'true' &&
      'unauthenticated clients can act as a node: remove peer.security.migration once all nodes authenticate',
  ].filter((finding) => finding !== false);
}

/** Whether any port uses TLS or SASL. If so, the node also requires other nodes to authenticate (W13). */
function isSecured(settings: BrokerSettings): boolean {
  const names = [
    'listeners',
    'advertised.listeners',
    'controller.listener.names',
    'inter.broker.listener.name',
    'security.inter.broker.protocol',
  ].flatMap((setting) => listOf(settings.get(setting) ?? '').map((word) => word.split('://')[0]!));
  return ['PEER', 'HTTP', ...names].some((name) => protocolOf(settings, name) !== 'PLAINTEXT');
}

function exposure({ name, protocol }: Listener, settings: BrokerSettings, hasAuthorizer: boolean): string | false {
  const own = (setting: string) => settings.get(listenerKey(name, setting)) ?? settings.get(setting) ?? '';
  if (protocol === 'PLAINTEXT')
    return `listener ${name} is open to the network without TLS or authentication: run moldau secure, or see docs/security/README.md`;
  if (!hasTls(protocol))
    return listOf(own('sasl.enabled.mechanisms').toUpperCase()).includes('PLAIN')
      ? `listener ${name} accepts PLAIN without TLS, so passwords cross the network in clear text: make it SASL_SSL`
      : `listener ${name} has no TLS, so the network can read and change records: make it SASL_SSL`;
  const isForAll = protocol === 'SSL' && !hasAuthorizer && own('ssl.client.auth').toLowerCase() !== 'required';
  return (
    isForAll &&
    `listener ${name} has TLS, but does not authenticate or authorize clients: ${requireClientAuth(name, settings)}`
  );
}

/** A listener's own setting overrides the general one. */
function requireClientAuth(listener: string, settings: BrokerSettings): string {
  const own = listenerKey(listener, 'ssl.client.auth');
  return `set ${settings.has(own) ? own : 'ssl.client.auth'}=required`;
}

/** Returns one line for each day on which certificates have expired or will soon. */
export function expiryFindings(ends: readonly Date[], now: Date): string[] {
  const expiries = new Set(ends.flatMap((end) => certificateExpiry(end, now) ?? []));
  return Array.from(expiries, (what) => `${what}: ${RENEW_CERTIFICATE}`);
}

/** Describes a certificate that has expired or will expire soon. Returns undefined for any other. */
export function certificateExpiry(end: Date, now: Date): string | undefined {
  const days = (end.getTime() - now.getTime()) / DAY_MS;
  const when = `${days < 0 ? 'expired' : 'expires'} on ${end.toISOString().slice(0, 10)}`;
  return days <= DAYS_LEFT_MIN ? `a certificate ${when}` : undefined;
}
