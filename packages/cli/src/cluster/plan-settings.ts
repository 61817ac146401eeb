// Reconciles the user's settings with the ids, directories and addresses that `moldau up` assigns.
import {
  type ClientListenerChoice,
  chooseClientListener,
  type GivenSetting,
  givenSettings,
  hasTls,
  isPeerPortSecured,
  listenerProtocol,
  overriddenSettings,
  resolveConfiguration,
  settingLabel,
  splitAddress,
} from '@moldau/core';
import { advertisedAddress, advertisedListeners } from '@moldau/core/advertised-address';
import { supportsOperations } from '@moldau/metadata';
import { CommandFailure } from '../command-failure.ts';
import { readPropertiesFile } from '../properties-file.ts';
import type { Cluster } from './cluster-file.ts';
import { requiresAuthentication } from './security-files.ts';

type Given = ReadonlyMap<string, GivenSetting>;

/** The user's sources of settings, without those that `moldau up` assigns. */
export interface UserSettings {
  readonly properties: string;
  readonly sets: readonly string[];
  readonly environment: Readonly<Record<string, string | undefined>>;
}

/** What is known of the nodes before they have ports. */
export interface Layout {
  readonly host: string;
  readonly nodes: readonly { readonly roles: readonly string[] }[];
  readonly voters?: Cluster['voters'] | undefined;
}

export interface SettingsPlan {
  readonly replicas: number;
  readonly minInSync: number;
  readonly supportsOperations: boolean;
  readonly hasMirrorSecretFile: boolean;
  readonly hasObjectStore: boolean;
  readonly hasSchemaRegistryListener: boolean;
  readonly hasHttpTls: boolean;
  /** The environment variables that are settings. `moldau node start` needs them too. */
  readonly environment: Readonly<Record<string, string>>;
  /** The listener settings, as `name=value`, of the node with this client address. */
  listenerSets(client: string): string[];
  /** Returns a warning for each user setting that is overridden. `assigned` has the assigned settings of each node. */
  warnings(assigned: readonly (readonly string[])[]): string[];
}

const ADDRESSES = 'moldau up assigns the addresses of each node; choose them with --host and --port';
const VOTERS = 'moldau up lists the voters itself; choose them with --voters';
const reasons: Readonly<Record<string, string>> = {
  'node.id': 'moldau up numbers the nodes; choose the first id of a new directory with --first-id',
  'process.roles': 'moldau up assigns the roles; choose them with --voters, or with --brokers and --controllers',
  'cluster.id': 'moldau up keeps the id in cluster.json; choose that of a new directory with --cluster-id',
  'log.dirs': 'moldau up keeps the data of each node in DIR/node-ID; choose DIR with --dir',
  'peer.listener': ADDRESSES,
  'advertised.peer.listener': ADDRESSES,
  'http.listener': ADDRESSES,
  'schema.registry.listener':
    'moldau up assigns the addresses of the schema registry; choose them with --host and --schema-registry-port',
  'controller.quorum.voters': VOTERS,
  'controller.quorum.bootstrap.servers': VOTERS,
};

/**
 * Resolves the settings as a node will. Throws a CommandFailure, so that a mistake is reported once, before any node
 * starts.
 */
export async function planSettings(directory: string, user: UserSettings, layout: Layout): Promise<SettingsPlan> {
  const { MOLDAU_DEFAULTS: defaultsFile } = user.environment;
  const sources = { ...user, defaults: defaultsFile ? readPropertiesFile(defaultsFile) : '' };
  const { configuration, errors } = resolveConfiguration(sources);
  if (errors.length > 0) throw new CommandFailure('rejected', errors);
  const given = givenSettings(sources);
  const chosen = chooseClientListener(given);
  if ('error' in chosen) throw new CommandFailure('rejected', chosen.error);
  const listener: ClientListenerChoice = requiresAuthentication(directory) ? { ...chosen, name: 'SASL_SSL' } : chosen;
  const brokers = layout.nodes.filter(({ roles }) => roles.includes('broker')).length;
  const advertised = await advertisedAddress(listener, layout.host.replace(/^\[|\]$/g, ''), brokers);
  const shared = sharedSets(given, listener, layout, requiresAuthentication(directory));
  // Leave out the `MOLDAU_DEFAULTS` file, because only overriding the user's own settings deserves a warning.
  const own = givenSettings(user);
  const unverified = `${settingLabel(given, 'advertised.listeners')} is not an address that the broker listens on; clients can connect only if it is forwarded to the broker`;
  return {
    replicas: configuration['default.replication.factor'],
    minInSync: configuration['min.insync.replicas'],
    supportsOperations: supportsOperations(configuration),
    hasMirrorSecretFile: given.has('mirror.secret.file'),
    hasObjectStore: given.has('remote.log.storage.url'),
    hasSchemaRegistryListener: Boolean(configuration['schema.registry.listener']),
    hasHttpTls: hasTls(listenerProtocol(configuration, 'HTTP')),
    environment: settingVariables(user.environment),
    listenerSets: (client) => [
      `listeners=${listener.name}://${client}`,
      ...(given.has('advertised.listeners')
        ? [`advertised.listeners=${advertisedListeners(listener.name, advertised, splitAddress(client).port)}`]
        : []),
      ...shared,
    ],
    warnings: (assigned) => [
      ...overriddenSettings(own, assigned).map((name) => overrideWarning(own, name, assigned)),
      ...(advertised.isUnverified ? [unverified] : []),
    ],
  };
}

/**
 * Returns a warning if the previous `moldau up` of the directory had settings that this one lacks. Throws if their
 * omission would turn a secured listener into PLAINTEXT.
 */
export function omittedSettings(directory: string, previous: UserSettings, current: UserSettings): string[] {
  const [before, after] = [givenSettings(previous), givenSettings(current)];
  const secured = securedProtocol(before);
  if (
    secured !== undefined &&
    securedProtocol(after) === undefined &&
    !after.has('listeners') &&
    !requiresAuthentication(directory)
  )
    throw new CommandFailure(
      'rejected',
      `the previous start of this directory served ${secured}, and this one would serve the same data in PLAINTEXT; give the same file, --set and variables as before, or add --set listeners=PLAINTEXT://:9092 to turn security off`,
    );
  const omitted = [...before.keys()].filter((name) => !after.has(name));
  if (omitted.length === 0) return [];
  return [
    `the previous start of this directory had ${omitted.join(', ')}, and this one does not; give the file, --set and the variables at every moldau up`,
  ];
}

/** Returns, as `name=value`, the omitted settings of the previous `moldau up` whose defaults would delete more data. */
export function keptRetention(previous: UserSettings, current: UserSettings): string[] {
  const [before, after] = [resolveConfiguration(previous).configuration, resolveConfiguration(current).configuration];
  const times = [
    'log.retention.ms',
    'log.cleaner.delete.retention.ms',
    'log.cleaner.min.compaction.lag.ms',
    'offsets.retention.minutes',
  ] as const;
  const longer = times.filter((name) => before[name] < 0 || before[name] > after[name]);
  const policy = before['log.cleanup.policy'].includes('delete') ? [] : (['log.cleanup.policy'] as const);
  const disabled = (['log.cleaner.enable', 'log.cleaner.threads'] as const).filter((name) => !before[name]);
  const given = givenSettings(current);
  return [...longer, ...policy, ...disabled]
    .filter((name) => !given.has(name))
    .map((name) => `${name}=${before[name]}`);
}

function securedProtocol(given: Given): string | undefined {
  const chosen = chooseClientListener(given);
  return 'error' in chosen || chosen.protocol === 'PLAINTEXT' ? undefined : chosen.protocol;
}

function sharedSets(
  given: Given,
  listener: ClientListenerChoice,
  layout: Layout,
  isSecuredByCommand: boolean,
): string[] {
  // A node with a secured client listener fails to start unless its peer port, which other nodes call, is secured too.
  const isPeerPortSet = given.has('security.inter.broker.protocol') || given.has('inter.broker.listener.name');
  const securesPeers = listener.protocol !== 'PLAINTEXT' && !isPeerPortSet && !isPeerPortSecured(given);
  const mayForwardPeerPort = layout.nodes.length === 1 && typeof layout.voters === 'object';
  return [
    ...(securesPeers && !isSecuredByCommand ? [`inter.broker.listener.name=${listener.name}`] : []),
    ...(given.has('advertised.peer.listener') && !mayForwardPeerPort ? ['advertised.peer.listener='] : []),
    ...(given.has('controller.quorum.bootstrap.servers') ? ['controller.quorum.bootstrap.servers='] : []),
  ];
}

function overrideWarning(given: Given, name: string, assigned: readonly (readonly string[])[]): string {
  const label = settingLabel(given, name);
  const valuesOf = (setting: string) =>
    assigned.flatMap((sets) => sets.findLast((set) => set.startsWith(`${setting}=`))?.slice(setting.length + 1) || []);
  if (name === 'listeners')
    return `${label} is replaced: the nodes listen on ${valuesOf(name).join(', ')}; choose the addresses with --host and --port`;
  if (name === 'advertised.listeners') {
    const values = valuesOf(name).length > 0 ? valuesOf(name) : valuesOf('listeners');
    return `${label} is replaced: the nodes advertise ${values.join(', ')}, where they listen; choose the addresses with --host and --port`;
  }
  return `${label} is not used: ${reasons[name] ?? 'moldau secure has secured this directory, and sets it itself'}`;
}

function settingVariables(environment: UserSettings['environment']): Record<string, string> {
  const isKept = ([name, value]: [string, string | undefined]) =>
    value !== undefined &&
    (['KAFKA_OPTS', 'MOLDAU_DEFAULTS'].includes(name) || givenSettings({ environment: { [name]: value } }).size > 0);
  return Object.fromEntries(Object.entries(environment).filter(isKept)) as Record<string, string>;
}
