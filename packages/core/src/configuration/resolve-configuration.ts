import { type ClientConfiguration, defaultClientConfiguration } from './client-configuration.ts';
import { clientSettings } from './client-settings.ts';
import { type Configuration, defaultConfiguration } from './configuration.ts';
import { settingsFromEnvironment } from './environment.ts';
import type { GivenSetting } from './given-setting.ts';
import { withoutLibrdkafkaNames } from './librdkafka-names.ts';
import { withListenerSpelling } from './listener-spelling.ts';
import { nodeSettings } from './node-settings.ts';
import { oldNamesOfAddresses, otherNames, underOwnName, withOwnNames } from './own-names.ts';
import { parseProperties } from './properties.ts';
import { idleOnNode, isOfTlsOrLogin, isSecured, listenerNames, missingOnNode, unusedOnNode } from './protections.ts';
import { type IsThere, questionDirectories } from './question-directories.ts';
import { readSets, readSettings } from './read-settings.ts';
import { reasonWithoutEffect } from './reason-without-effect.ts';
import { type SettingNames, settingNames, slipOf, withOwnSpelling } from './setting-names.ts';

export interface ConfigurationSources {
  /** Contents of the `.properties` file that came with an installation: everything else wins over it. */
  readonly defaults?: string;
  /** Contents of a `.properties` file. */
  readonly properties?: string;
  /** All variables of the process. */
  readonly environment?: Readonly<Record<string, string | undefined>>;
  /** `name=value`, as given to `--set`. */
  readonly sets?: readonly string[];
  /** Whether a file or directory exists. Given, a new directory that can hardly be meant is refused. */
  readonly isThere?: IsThere;
}

export interface Resolved<Values> {
  readonly configuration: Values;
  /** Names of the settings somebody gave, under whatever name; the rest are defaults. */
  readonly given: ReadonlySet<string>;
  /** One line each, to be logged: settings that change nothing, and why. */
  readonly notes: readonly string[];
  /** One line each. With any of them nothing starts. */
  readonly errors: readonly string[];
}

type Given = ReadonlyMap<string, GivenSetting>;

/** Where no voters are named, the node is a quorum by itself, and waits in vain for others to hold replicas. */
const defaultsAlone = {
  'offsets.topic.replication.factor': 1,
  'transaction.state.log.replication.factor': 1,
  'transaction.state.log.min.isr': 1,
} as const satisfies Partial<Configuration>;

/** A function, for a module that only imports this one shall not pay for the patterns. */
const nodeSlips = () =>
  settingNames([...Object.keys(nodeSettings), ...otherNames].filter((name) => !reasonWithoutEffect(name)));
const nodeNames = settingNames([...Object.keys(nodeSettings), ...otherNames, ...oldNamesOfAddresses]);
const clientNames = settingNames(Object.keys(clientSettings));

/** Configuration of a node: `--set` wins over the environment, that over the file, that over the defaults. */
export function resolveConfiguration(sources: ConfigurationSources): Resolved<Configuration> {
  const notes: string[] = [];
  const errors: string[] = [];
  const { isThere } = sources;
  const typed = layersOf(sources, notes, errors);
  const all = new Map(typed.flatMap((layer) => [...layer]));
  const remarks = { notes, doubts: isSecured(all) ? errors : notes };
  const [defaults, ...layers] = typed.map((layer) => withListenerSpelling(layer, listenerNames(all), remarks));
  const given = new Map([...defaults!, ...layers.flatMap((layer) => [...layer])]);
  const read = readSettings(nodeSettings, given, slipsIn(layers, nodeSlips()), idleOnNode(given));
  const voters = read.values['controller.quorum.voters'] ?? [];
  const isAlone = Array.isArray(voters) && voters.length === 0;
  const configuration = defaultConfiguration({ ...(isAlone && defaultsAlone), ...read.values });
  return {
    configuration,
    given: new Set(Object.keys(read.values)),
    notes: [
      ...notes,
      ...read.notes,
      ...unusedOnNode(given),
      ...impliedFlushes(configuration, given),
      ...contradictingLags(configuration),
    ],
    errors: [
      ...errors,
      ...read.errors,
      ...missingOnNode(given),
      ...(isThere ? questionDirectories(given.get('log.dirs'), defaults?.get('log.dirs'), isThere) : []),
    ],
  };
}

/** The text that wins for each setting of a node, under the setting's own name. It is not validated. */
export function givenSettings(sources: ConfigurationSources): Given {
  return new Map(layersOf(sources, [], []).flatMap((layer) => [...layer]));
}

/** The settings of each source, the weakest first. */
function layersOf(sources: ConfigurationSources, notes: string[], errors: string[]): Given[] {
  const layers = [
    fromFile(sources.defaults),
    fromFile(sources.properties),
    settingsFromEnvironment(sources.environment ?? {}),
    readSets(sources.sets ?? [], errors),
  ].map((layer) => withOwnSpelling(layer, nodeNames));
  const all = new Map(layers.flatMap((layer) => [...layer]));
  return layers.map((layer) => withOwnNames(layer, notes, isSecured(all) ? all : undefined));
}

/** Configuration of a client, from a file and `--set`. */
export function resolveClientConfiguration(
  sources: Pick<ConfigurationSources, 'properties' | 'sets'>,
): Resolved<ClientConfiguration> {
  const errors: string[] = [];
  const notes: string[] = [];
  const typed = [fromFile(sources.properties), readSets(sources.sets ?? [], errors)].map((layer) =>
    withOwnSpelling(layer, clientNames),
  );
  const protocol = typed.findLast((layer) => layer.has('security.protocol'))?.get('security.protocol');
  const layers = typed.map((layer) => withoutLibrdkafkaNames(layer, /sasl/i.test(protocol?.text ?? ''), notes));
  const given = new Map(layers.flatMap((layer) => [...layer]));
  const isPlain = /^(?:plaintext)?$/i.test(given.get('security.protocol')?.text.trim() ?? '');
  const isIdle = (name: string) => isPlain && isOfTlsOrLogin(name);
  const read = readSettings(clientSettings, given, slipsIn(layers, clientNames), isIdle);
  return {
    configuration: defaultClientConfiguration(read.values),
    given: new Set(Object.keys(read.values)),
    notes: [...notes, ...read.notes],
    errors: [...errors, ...read.errors],
  };
}

function fromFile(text = ''): Map<string, GivenSetting> {
  return new Map(
    [...parseProperties(text)].map(([name, { value, ...rest }]) => [name, { text: value, origin: name, ...rest }]),
  );
}

/**
 * Unknown names that are a slip away from a setting which nothing as strong gives, with that setting. It would have its
 * default, and nobody would know. `layers` begin with the weakest.
 */
function slipsIn(layers: readonly Given[], names: SettingNames): Map<string, string> {
  const slips = new Map<string, string>();
  const settled = new Set<string>();
  for (const layer of layers.toReversed()) {
    for (const name of layer.keys()) settled.add(name);
    for (const name of layer.keys()) {
      const meant = reasonWithoutEffect(name) === undefined ? slipOf(name, names) : undefined;
      if (meant !== undefined && !settled.has(underOwnName(meant, '').name)) slips.set(name, meant);
    }
  }
  return slips;
}

/** Only a warning, because a node that an earlier release ran with these values must still start. */
function contradictingLags(configuration: Configuration): string[] {
  const [min, max] = ['log.cleaner.min.compaction.lag.ms', 'log.cleaner.max.compaction.lag.ms'] as const;
  if (configuration[min] <= configuration[max]) return [];
  const conflict = `${min}=${configuration[min]} exceeds ${max}=${configuration[max]}`;
  return [`${conflict}: compaction misses the maximum, and new compacted topics are rejected; lower the minimum`];
}

function impliedFlushes(configuration: Configuration, given: Given): string[] {
  if (configuration['log.durability'] !== 'fsync') return [];
  return ['log.flush.interval.messages', 'log.flush.interval.ms'].flatMap((name) => {
    const setting = given.get(name);
    return setting === undefined
      ? []
      : `${setting.origin}: implied, log.durability=fsync flushes before it acknowledges`;
  });
}
