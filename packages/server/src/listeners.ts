import {
  type Configuration,
  hasSasl,
  hasTls,
  isGiven,
  isLoopback,
  listenerProtocol,
  listenerSetting,
  type NodeId,
  type SecurityProtocol,
  StartRefused,
  securityProtocolNamed,
} from '@moldau/core';
import { OPERATIONS_SETTING, supportsOperations } from '@moldau/metadata';

export interface HostAndPort {
  /** An empty host means every interface, or in an advertised address the host by which the client connected. */
  readonly host: string;
  readonly port: number;
}

interface NamedListener extends HostAndPort {
  readonly name: string;
}

export interface ClientListener extends NamedListener {
  readonly protocol: SecurityProtocol;
  /** The address that the broker advertises to clients. */
  readonly advertised: HostAndPort;
}

export interface Listeners {
  readonly clients: readonly ClientListener[];
  readonly peer: HostAndPort;
  /** The address at which other nodes reach `peer`. */
  readonly advertisedPeer: HostAndPort;
  readonly peerSecurity: PeerSecurity;
  readonly http: HostAndPort;
  /** Also applies to `schemaRegistry`. */
  readonly httpProtocol: SecurityProtocol;
  readonly schemaRegistry?: HostAndPort | undefined;
}

/** The security protocol between nodes, and the listener whose settings provide the keys and credentials. */
export interface PeerSecurity {
  readonly name: string;
  readonly protocol: SecurityProtocol;
}

interface Voter {
  readonly id: NodeId;
  readonly address: string;
}

/** Hosts that mean every interface. A client cannot connect to them. */
export const wildcards: ReadonlySet<string> = new Set(['', '0.0.0.0', '::']);

function overlap(host: string, other: string): boolean {
  return host === other || wildcards.has(host) || wildcards.has(other);
}

/** Derives a node's listeners from Kafka's settings and Moldau's own. Throws an error that names an invalid setting. */
export function nodeListeners(configuration: Configuration): Listeners {
  const controllerNames = new Set(configuration['controller.listener.names'].map((name) => name.toUpperCase()));
  const advertised = (configuration['advertised.listeners'] ?? []).map((text) =>
    parseListener('advertised.listeners', text),
  );
  const all = effectiveListeners(configuration, advertised);
  const clients = all.filter(({ name }) => !controllerNames.has(name));
  const controller = all.find(({ name }) => controllerNames.has(name));
  const first = clients[0] ?? controller;
  if (first === undefined) throw invalid('listeners', 'is empty', 'set it to PLAINTEXT://:9092');
  const given = {
    peer: addressOf(configuration, 'peer.listener') ?? controller,
    http: addressOf(configuration, 'http.listener'),
  };
  const registry = configuration['schema.registry.listener'];
  const schemaRegistry = registry ? parseAddress('schema.registry.listener', registry) : undefined;
  const beside = [...all, given.peer, given.http, schemaRegistry].filter((address) => address !== undefined);
  const taken = new Set(beside.filter(({ host }) => overlap(host, first.host)).map(({ port }) => port));
  for (const port of localControllerPorts(configuration)) taken.add(port);
  /** The default of a port that is not configured: the first listener's port plus `ports`, or the next free one. */
  const after = (ports: number) => {
    let port = first.port === 0 ? 0 : first.port + ports;
    while (port !== 0 && taken.has(port)) port++;
    taken.add(port);
    return { host: first.host, port };
  };
  const peer = given.peer ?? after(1);
  return {
    clients: clients.map((listener) => ({
      ...listener,
      protocol: listenerProtocol(configuration, listener.name),
      advertised: reachable(advertised.find(({ name }) => name === listener.name) ?? listener),
    })),
    peer: { host: peer.host, port: peer.port },
    advertisedPeer: advertisedPeer(configuration, peer, advertised),
    peerSecurity: peerSecurity(configuration),
    http: given.http ?? after(2),
    httpProtocol: listenerProtocol(configuration, 'HTTP'),
    schemaRegistry,
  };
}

/**
 * The ports of the controllers that a broker names on its own machine, and their default HTTP ports. Kafka's sample
 * files put the controller on the port that would be the broker's peer port.
 */
function localControllerPorts(configuration: Configuration): number[] {
  if (!supportsOperations(configuration) || configuration['process.roles'].includes('controller')) return [];
  const named = [...configuration['controller.quorum.voters'], ...configuration['controller.quorum.bootstrap.servers']];
  return named.flatMap((text) => {
    const [, host = '', port] = /^(?:\d+@)?\[?(.*?)\]?:(\d+)$/.exec(text) ?? [];
    return isLoopback(host) ? [Number(port), Number(port) + 2] : [];
  });
}

/**
 * Whether the HTTP port requires SASL or a client certificate, which it does if any client listener does. A controller
 * has no client listener, but its pages reveal as much as a broker's, so it requires authentication if its peer port
 * does.
 */
export function httpRequiresAuthentication(
  configuration: Configuration,
  { clients }: Pick<Listeners, 'clients'>,
): boolean {
  if (hasOwnHttpSasl(configuration)) return true;
  if (clients.length === 0) return peerSecurity(configuration).protocol !== 'PLAINTEXT';
  return clients.some(
    ({ name, protocol }) =>
      hasSasl(protocol) ||
      (hasTls(protocol) && listenerSetting(configuration, 'ssl.client.auth', name).toLowerCase() === 'required'),
  );
}

export function hasOwnHttpSasl(configuration: Configuration): boolean {
  return isGiven(configuration, 'listener.name.http.sasl.enabled.mechanisms');
}

/**
 * The peer port does the work of Kafka's controller and inter-broker listeners. It uses the first of them that has TLS,
 * or else the first with SASL.
 */
function peerSecurity(configuration: Configuration): PeerSecurity {
  const word = configuration['security.inter.broker.protocol'];
  const interBroker = securityProtocolNamed(word || 'PLAINTEXT');
  if (interBroker === undefined)
    throw invalid('security.inter.broker.protocol', `is '${word}'`, 'write PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL');
  const names = ['PEER', configuration['controller.listener.names'][0], configuration['inter.broker.listener.name']];
  const candidates = [
    ...names.flatMap((name) =>
      name ? { name: name.toUpperCase(), protocol: listenerProtocol(configuration, name) } : [],
    ),
    { name: interBroker, protocol: interBroker },
  ];
  return (
    candidates.find(({ protocol }) => hasTls(protocol)) ??
    candidates.find(({ protocol }) => protocol !== 'PLAINTEXT') ??
    candidates[0]!
  );
}

/**
 * If only `advertised.listeners` is set and it has custom names, the node listens on those ports, as in Kafka's images.
 */
function effectiveListeners(
  configuration: Configuration,
  advertised: readonly NamedListener[],
): readonly NamedListener[] {
  const listeners = configuration.listeners.map((text) => parseListener('listeners', text));
  const isKnown = ({ name }: NamedListener) => listeners.some((listener) => listener.name === name);
  if (isGiven(configuration, 'listeners') || advertised.every(isKnown)) return listeners;
  return advertised.map((listener) => ({ ...listener, host: '' }));
}

/** Returns the names in `advertised.listeners` that no listener has. No client is ever sent to those addresses. */
export function unmatchedAdvertisedNames(configuration: Configuration, { clients }: Listeners): string[] {
  const given = configuration.listeners.map((text) => parseListener('listeners', text));
  const known = new Set([...given, ...clients].map(({ name }) => name));
  const advertised = configuration['advertised.listeners'] ?? [];
  return advertised.map((text) => parseListener('advertised.listeners', text).name).filter((name) => !known.has(name));
}

/**
 * Returns the address at which other nodes reach the peer port: `advertised.peer.listener`, or else this node's entry
 * in the voter list. Otherwise the host is the one advertised to clients, or the one that the port is bound to.
 */
function advertisedPeer(
  configuration: Configuration,
  peer: HostAndPort,
  advertised: readonly HostAndPort[],
): HostAndPort {
  const set = addressOf(configuration, 'advertised.peer.listener');
  if (set !== undefined) return set;
  const prefix = `${configuration['node.id']}@`;
  const asVoter = configuration['controller.quorum.voters'].find((voter) => voter.startsWith(prefix));
  if (asVoter !== undefined) return parseAddress('controller.quorum.voters', asVoter.slice(prefix.length));
  const host = [...advertised, peer].map((address) => address.host).find((name) => !wildcards.has(name));
  return { host: host ?? '127.0.0.1', port: peer.port };
}

/**
 * A node without configured voters forms a cluster of its own. Throws if other settings show that it was meant to join
 * one. `others` holds the bootstrap controllers other than this node.
 */
export function checkVotersConfigured(configuration: Configuration, others: readonly string[]): void {
  if (supportsOperations(configuration))
    for (const seed of configuration['controller.quorum.bootstrap.servers'])
      parseAddress('controller.quorum.bootstrap.servers', seed);
  if (configuration['controller.quorum.voters'].length > 0) return;
  const roles: readonly string[] = configuration['process.roles'];
  const hint = 'name the voters in controller.quorum.voters=1@host:port,…';
  if (others.length > 0 && supportsOperations(configuration)) return;
  if (others.length > 0)
    throw invalid(
      'controller.quorum.bootstrap.servers',
      `names other nodes (${others.join(', ')}), but no voters`,
      `${hint}, or set ${OPERATIONS_SETTING}=true on all nodes to join by seeds`,
    );
  if (!roles.includes('controller'))
    throw invalid('process.roles', 'is broker, which needs controllers elsewhere, but none are configured', hint);
}

/** Returns the voters of the metadata quorum. Without configured voters, this node is the only one. */
export function quorumVoters(configuration: Configuration, self: Voter): Voter[] {
  const voters = configuration['controller.quorum.voters'].map((text) => {
    const parts = /^(\d+)@(.+:\d+)$/.exec(text);
    if (parts === null)
      throw invalid('controller.quorum.voters', `has the invalid value '${text}'`, 'write each as id@host:port');
    return { id: Number(parts[1]) as NodeId, address: parts[2]! };
  });
  if (voters.length === 0) return [self];
  if (new Set(voters.map(({ id }) => id)).size < voters.length)
    throw invalid('controller.quorum.voters', 'names a node twice', 'give every node an id of its own');
  // Where voters can change, the list names only the founders. Others join them, and a founder may give up its role.
  if (supportsOperations(configuration)) return voters;
  const roles: readonly string[] = configuration['process.roles'];
  const [isVoter, isController] = [voters.some(({ id }) => id === self.id), roles.includes('controller')];
  if (isController && !isVoter)
    throw invalid(
      'controller.quorum.voters',
      `lacks node ${self.id}`,
      'add it, or remove controller from process.roles',
    );
  if (isVoter && !isController)
    throw invalid(
      'controller.quorum.voters',
      `names node ${self.id}, which is not a controller`,
      'add controller to process.roles, or give this node an id of its own (node.id)',
    );
  return voters;
}

function reachable({ host, port }: HostAndPort): HostAndPort {
  return { host: wildcards.has(host) ? '' : host, port };
}

function parseListener(setting: string, text: string): NamedListener {
  const parts = /^([\w-]+):\/\/(.*)$/.exec(text);
  if (parts === null) throw invalid(setting, `has the invalid value '${text}'`, 'write each as NAME://host:port');
  return { name: parts[1]!.toUpperCase(), ...parseAddress(setting, parts[2]!) };
}

function addressOf(configuration: Configuration, setting: AddressSetting): HostAndPort | undefined {
  const text = configuration[setting];
  return text === null ? undefined : parseAddress(setting, text);
}

type AddressSetting = 'peer.listener' | 'advertised.peer.listener' | 'http.listener';

function parseAddress(setting: string, text: string): HostAndPort {
  const parts = /^(?:\[([^\]]*)\]|([^:]*)):(\d{1,5})$/.exec(text);
  const port = Number(parts?.[3]);
  if (parts === null || port > 65_535)
    throw invalid(setting, `has the invalid value '${text}'`, 'write it as host:port');
  return { host: parts[1] ?? parts[2]!, port };
}

function invalid(setting: string, what: string, hint: string): StartRefused {
  return new StartRefused(`${setting} ${what}`, hint);
}
