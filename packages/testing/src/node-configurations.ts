import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import {
  type ClientListenerChoice,
  type Configuration,
  chooseClientListener,
  givenSettings,
  overriddenSettings,
  overrideConfiguration,
  resolveConfiguration,
  settingLabel,
  uuidFromBytes,
} from '@moldau/core';
import { type AdvertisedAddress, advertisedAddress, advertisedListeners } from '@moldau/core/advertised-address';
import { OPERATIONS_SETTING, supportsOperations } from '@moldau/server';

/** Node settings by their Kafka names, as in a `.properties` file: `{ 'num.partitions': 6 }`. */
export type GivenSettings = Readonly<Record<string, string | number | boolean>>;

const PORTS_PER_NODE = 3;

/** Returns the number of ports that a cluster of this size needs. */
export function portsFor(brokers: number, hasSchemaRegistry = false): number {
  return brokers * (PORTS_PER_NODE + (hasSchemaRegistry ? 1 : 0));
}

/**
 * Returns what the nodes keep of the given `advertised.listeners` when they get their own ports. Throws if that setting
 * cannot work in a test cluster.
 */
export function advertisedAddressOf(brokers: number, settings: GivenSettings): Promise<AdvertisedAddress> {
  if (advertisesProxy(brokers, settings)) return Promise.resolve({});
  return advertisedAddress(listenerOf(settings), '127.0.0.1', brokers);
}

/**
 * Whether `advertised.listeners` is used unchanged. That is so for a single broker without a `listeners` setting, where
 * the address is assumed to be that of a proxy.
 */
function advertisesProxy(brokers: number, settings: GivenSettings): boolean {
  return brokers === 1 && listenerOf(settings).listeners.length === 0;
}

/**
 * Returns the configurations of nodes 1 to `brokers`. Each node gets three of the ports and a subdirectory of `directory`.
 * Any further ports are those of the schema registry.
 * Calls `warn` for each given setting that has no effect, and throws if one is invalid.
 */
export function nodeConfigurations(
  brokers: number,
  ports: readonly number[],
  directory: string,
  settings: GivenSettings,
  advertised: AdvertisedAddress = {},
  warn: (warning: string) => void = () => {},
): Configuration[] {
  const portsOf = (id: number) => ports.slice((id - 1) * PORTS_PER_NODE, id * PORTS_PER_NODE);
  const ids = Array.from({ length: brokers }, (_, index) => index + 1);
  // Three voters tolerate one failure. Two tolerate none, so a smaller cluster has a single voter.
  const voters = ids.slice(0, brokers < 3 ? 1 : 3);
  const given = givenSettings({ sets: sets(settings) });
  const listener = listenerOf(settings);
  const assigned = ids.map((id) => {
    const [client, peer, http] = portsOf(id);
    const registry = ports[portsFor(brokers) + id - 1];
    return sets({
      'node.id': id,
      'process.roles': voters.includes(id) ? 'broker,controller' : 'broker',
      'controller.quorum.voters': voters.map((voter) => `${voter}@127.0.0.1:${portsOf(voter)[1]}`).join(),
      listeners: `${listener.name}://127.0.0.1:${client}`,
      ...(given.has('advertised.listeners') &&
        !advertisesProxy(brokers, settings) && {
          'advertised.listeners': advertisedListeners(listener.name, advertised, client!),
        }),
      'peer.listener': `127.0.0.1:${peer}`,
      ...(given.has('advertised.peer.listener') && { 'advertised.peer.listener': '' }),
      'http.listener': `127.0.0.1:${http}`,
      ...(given.has('schema.registry.listener') && { 'schema.registry.listener': '' }),
      ...registryListener(registry),
      'log.dirs': join(directory, String(id)),
    });
  });
  const clusterId = uuidFromBytes(randomBytes(16));
  const defaults = {
    ...replication(brokers),
    'group.initial.rebalance.delay.ms': 0,
    'group.share.min.record.lock.duration.ms': 100,
    'group.share.min.partition.max.record.locks': 1,
    // Native system calls help only under load, and detecting them would slow every test process's start.
    'native.calls.enable': false,
    'cluster.id': clusterId,
  };
  const common = sets({ ...defaults, ...settings });
  const resolved = assigned.map((own) => resolveConfiguration({ sets: [...common, ...own] }));
  // Also validate the settings as given, before their listeners are replaced. Otherwise a listener name without a
  // security protocol, such as SASL_TLS, would silently become PLAINTEXT.
  const errors = new Set([...resolveConfiguration({ sets: common }).errors, ...resolved[0]!.errors]);
  if (errors.size > 0) throw new Error([...errors].join('\n'));
  const overridden = overriddenSettings(given, assigned).map(
    (name) =>
      `${settingLabel(given, name)} is replaced: startCluster assigns the id, roles, directory and addresses of each node`,
  );
  const notes = resolved[0]!.notes.map((note) => note.replaceAll('--set ', ''));
  for (const warning of [...overridden, ...notes]) warn(warning);
  return resolved.map(({ configuration }) => configuration);
}

/** Returns the configuration of the node that joins these, with both roles. Throws if their cluster cannot grow. */
export function joiningConfiguration(
  others: readonly Configuration[],
  [client, peer, http, registry]: readonly number[],
  directory: string,
): Configuration {
  const first = others[0]!;
  if (!supportsOperations(first))
    throw new Error(`addNode does not work with the setting '${OPERATIONS_SETTING}': false`);
  const id = others.length + 1;
  const withPort = (listener: string) => listener.replace(/\d+$/, String(client));
  return overrideConfiguration(first, {
    'node.id': id,
    'controller.quorum.bootstrap.servers': others.map((other) => other['peer.listener']!),
    listeners: first.listeners.map(withPort),
    ...(first['advertised.listeners'] && { 'advertised.listeners': first['advertised.listeners'].map(withPort) }),
    'peer.listener': `127.0.0.1:${peer}`,
    'http.listener': `127.0.0.1:${http}`,
    ...registryListener(registry),
    'log.dirs': [join(directory, String(id))],
  });
}

function registryListener(port: number | undefined): { readonly 'schema.registry.listener'?: string } {
  return port === undefined ? {} : { 'schema.registry.listener': `127.0.0.1:${port}` };
}

function listenerOf(settings: GivenSettings): ClientListenerChoice {
  const listener = chooseClientListener(givenSettings({ sets: sets(settings) }));
  if ('error' in listener) throw new Error(listener.error);
  return listener;
}

/** The replication settings of a production cluster of this size, so that tests get the same guarantees. */
export function replication(brokers: number): GivenSettings {
  const replicas = Math.min(3, brokers);
  const inSync = replicas === 3 ? 2 : 1;
  return {
    'default.replication.factor': replicas,
    'min.insync.replicas': inSync,
    'offsets.topic.replication.factor': replicas,
    'transaction.state.log.replication.factor': replicas,
    'transaction.state.log.min.isr': inSync,
  };
}

function sets(settings: GivenSettings): string[] {
  return Object.entries(settings).map(([name, value]) => `${name}=${value}`);
}
