import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { splitAddress } from '@moldau/core';
import { CommandFailure } from '../command-failure.ts';
import { readPropertiesFile } from '../properties-file.ts';
import type { Cluster } from './cluster-file.ts';
import type { CommonSettings } from './node-process.ts';
import type { Layout, SettingsPlan, UserSettings } from './plan-settings.ts';
import { mirrorSecretFile } from './security-files.ts';
import { storeDirectory } from './store-directory.ts';

export interface GivenSettings {
  readonly file: string | undefined;
  readonly sets: readonly string[];
}

/** The facts from which the default settings are derived. */
export interface Machine {
  /** The number of brokers in the whole cluster, or Infinity if other machines have some. */
  readonly brokers: number;
  readonly rack: string | undefined;
  readonly layout?: Layout;
  /** Set if the cluster has more nodes than it was created with: how many the directory has so far. */
  readonly grownFrom?: number | undefined;
}

/** The default replication factor and `min.insync.replicas`. */
export interface Replication {
  readonly replicas: number;
  readonly minInSync: number;
}

const FILE = 'cluster.properties';
const SETS = 'cluster.sets.json';
const VARIABLES = 'cluster.environment.json';
const NO_GROUP_DELAY = 'group.initial.rebalance.delay.ms=0';

/**
 * Stores the settings that all nodes share, so that a node can be restarted with them. The defaults of `moldau up` come
 * first in the file, so every other source overrides them. `warnings` name the settings of the previous start that are
 * now missing.
 */
export async function writeCommonSettings(
  directory: string,
  { brokers, rack, grownFrom, layout = { host: '127.0.0.1', nodes: [] } }: Machine,
  given: GivenSettings,
): Promise<CommonSettings & Replication & { readonly warnings: readonly string[] }> {
  const defaults = replicationDefaults(brokers);
  const lines = [...defaults.lines, NO_GROUP_DELAY, ...(rack === undefined ? [] : [`broker.rack=${rack}`])].join('\n');
  const properties = `${lines}\n${given.file === undefined ? '' : readPropertiesFile(given.file)}`;
  const current = { properties, sets: given.sets, environment: process.env };
  const previous = previousSettings(directory);
  const planning = isPlain(previous) ? undefined : await import('./plan-settings.ts');
  const kept = planning?.keptRetention(previous, current) ?? [];
  const user = { ...current, sets: [...kept, ...given.sets] };
  const plan = await planUnlessPlain(directory, user, layout);
  if (grownFrom !== undefined && plan?.supportsOperations === false)
    throw new CommandFailure(
      'rejected',
      `the directory has a cluster of ${grownFrom} nodes, and no node can join it with operations.version.enable=false; remove that setting, or choose another --dir`,
    );
  const warnings = [
    ...(planning?.omittedSettings(directory, previous, user) ?? []),
    ...kept.map(
      (set) =>
        `this start keeps ${set} from the previous one, because the default would delete data; change it with --set`,
    ),
  ];
  try {
    createClusterDirectory(directory);
    writeForOwner(join(directory, FILE), properties);
    writeForOwner(join(directory, SETS), JSON.stringify(user.sets));
    writeForOwner(join(directory, VARIABLES), JSON.stringify(plan?.environment ?? {}));
    if (!plan?.hasMirrorSecretFile) createMirrorSecret(mirrorSecretFile(directory));
    if (!plan?.hasObjectStore) createDirectories(storeDirectory(directory));
  } catch (error) {
    const { message } = error as Error;
    throw new CommandFailure(
      'rejected',
      `cannot write to the cluster directory ${directory} (${message}); choose another --dir`,
    );
  }
  const { replicas, minInSync } = plan ?? defaults;
  return {
    file: join(directory, FILE),
    sets: user.sets,
    environment: process.env,
    plan,
    replicas,
    minInSync,
    warnings,
  };
}

/**
 * Writes a file that only its owner can read, because settings may contain passwords. An existing file is removed
 * first, because overwriting it would keep its permissions.
 */
function writeForOwner(path: string, text: string): void {
  rmSync(path, { force: true });
  writeFileSync(path, text, { mode: 0o600 });
}

/** Keeps an existing key, without which the credentials of mirrors could not be decrypted. */
function createMirrorSecret(path: string): void {
  if (statSync(path, { throwIfNoEntry: false })?.size) return;
  writeFileSync(path, `${randomBytes(32).toString('base64')}\n`, { mode: 0o600, flush: true });
}

/** Hides a new directory from git, because it will hold secrets. An existing one may contain the user's own files. */
function createClusterDirectory(directory: string): void {
  const isNew = !existsSync(directory);
  createDirectories(directory);
  if (isNew) writeFileSync(join(directory, '.gitignore'), '*\n');
}

/** Replaces Node's recursive `mkdirSync`, which loops forever below /proc, where no directory can be created. */
function createDirectories(path: string): void {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory()) return;
  createDirectories(dirname(path));
  mkdirSync(path);
}

/** Reads the settings of the last `moldau up`. This process's environment variables override the stored ones. */
export async function readCommonSettings(directory: string, { nodes, voters }: Cluster): Promise<CommonSettings> {
  const stored = storedSettings(directory);
  const environment = { ...stored.environment, ...process.env };
  const layout = { host: splitAddress(nodes[0]!.client).host, nodes, voters };
  const plan = await planUnlessPlain(directory, { ...stored, environment }, layout);
  return { file: join(directory, FILE), sets: stored.sets, environment, plan };
}

/** Reads what `writeCommonSettings` stored. Earlier releases did not write the file of environment variables. */
function storedSettings(directory: string): UserSettings {
  const read = (name: string) => readFileSync(join(directory, name), 'utf8');
  return {
    properties: read(FILE),
    sets: JSON.parse(read(SETS)) as string[],
    environment: existsSync(join(directory, VARIABLES)) ? (JSON.parse(read(VARIABLES)) as Record<string, string>) : {},
  };
}

/** Returns no settings if the files are missing or corrupt, because this start replaces them. */
function previousSettings(directory: string): UserSettings {
  try {
    return storedSettings(directory);
  } catch {
    return { properties: '', sets: [], environment: {} };
  }
}

/** Returns three replicas with `min.insync.replicas=2`, or lower values for fewer brokers. */
export function replicationDefaults(brokers: number) {
  const replicas = Math.min(3, brokers);
  const minInSync = replicas === 3 ? 2 : 1;
  const lines = [
    `default.replication.factor=${replicas}`,
    `min.insync.replicas=${minInSync}`,
    `offsets.topic.replication.factor=${replicas}`,
    `transaction.state.log.replication.factor=${replicas}`,
    `transaction.state.log.min.isr=${minInSync}`,
  ];
  return { replicas, minInSync, lines };
}

/** Whether the settings contain only the defaults of `moldau up`. */
function isPlain({ properties, sets, environment }: UserSettings): boolean {
  const own = [1, 2, 3].flatMap((brokers) => replicationDefaults(brokers).lines);
  const isOwn = (line: string) => ['', NO_GROUP_DELAY, ...own].includes(line) || line.startsWith('broker.rack=');
  const hasVariables = Object.keys(environment).some((name) => /^(?:KAFKA_|MOLDAU_|CLUSTER_ID$)/.test(name));
  return sets.length === 0 && !hasVariables && properties.split('\n').every(isOwn);
}

/**
 * Returns undefined if the user gave no settings. That avoids loading the setting definitions, which delays startup.
 */
async function planUnlessPlain(
  directory: string,
  user: UserSettings,
  layout: Layout,
): Promise<SettingsPlan | undefined> {
  return isPlain(user) ? undefined : (await import('./plan-settings.ts')).planSettings(directory, user, layout);
}
