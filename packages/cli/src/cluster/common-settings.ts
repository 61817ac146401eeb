import { mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ConfigurationSources } from '@moldau/core';
import { CommandFailure } from '../command-failure.ts';
import { readPropertiesFile } from '../properties-file.ts';
import type { CommonSettings } from './node-process.ts';

export interface GivenSettings {
  readonly file: string | undefined;
  readonly sets: readonly string[];
}

/** What the defaults follow from. */
export interface Machine {
  /** Of the whole cluster, as far as they are known. */
  readonly brokers: number;
  readonly rack: string | undefined;
}

/** The two settings that say what an acknowledgement is worth. */
export interface Replication {
  readonly replicas: number;
  readonly minInSync: number;
}

const FILE = 'cluster.properties';
const SETS = 'cluster.sets.json';
const NO_GROUP_DELAY = 'group.initial.rebalance.delay.ms=0';

/**
 * Keeps in the directory what all nodes share, so that each can be started again as it was. Our defaults come first in
 * the file: whatever else names a setting wins.
 */
export async function writeCommonSettings(
  directory: string,
  { brokers, rack }: Machine,
  given: GivenSettings,
): Promise<CommonSettings & Replication> {
  const defaults = replicationDefaults(brokers);
  const lines = [...defaults.lines, NO_GROUP_DELAY, ...(rack === undefined ? [] : [`broker.rack=${rack}`])].join('\n');
  const properties = given.file === undefined ? '' : readPropertiesFile(given.file);
  const sources = { defaults: lines, properties, sets: given.sets, environment: process.env };
  const effective = isPlain(given) ? defaults : await resolveReplication(sources);
  try {
    makeAll(directory);
    writeForOwner(join(directory, FILE), `${lines}\n${properties}`);
    writeForOwner(join(directory, SETS), JSON.stringify(given.sets));
  } catch (error) {
    const { message } = error as Error;
    throw new CommandFailure(
      'refused',
      `no cluster can live in ${directory} (${message}); name another directory with --dir`,
    );
  }
  return { ...readCommonSettings(directory), replicas: effective.replicas, minInSync: effective.minInSync };
}

/** Settings may hold passwords. A file that is there already would keep its mode. */
function writeForOwner(path: string, text: string): void {
  rmSync(path, { force: true });
  writeFileSync(path, text, { mode: 0o600 });
}

/** Node's own way to do this never ends in /proc, where nothing can be made. */
function makeAll(path: string): void {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory()) return;
  makeAll(dirname(path));
  mkdirSync(path);
}

export function readCommonSettings(directory: string): CommonSettings {
  return { file: join(directory, FILE), sets: JSON.parse(readFileSync(join(directory, SETS), 'utf8')) as string[] };
}

/** Three replicas of which two must have a record, or what fewer brokers can give. */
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

function isPlain({ file, sets }: GivenSettings): boolean {
  const fromEnvironment = Object.keys(process.env).some((name) => /^(?:KAFKA|MOLDAU)_/.test(name));
  return file === undefined && sets.length === 0 && !fromEnvironment;
}

/** Reads the settings as a node will, so that a mistake is told once, before anything starts. */
async function resolveReplication(sources: ConfigurationSources): Promise<Replication> {
  const { resolveConfiguration } = await import('@moldau/core');
  const { configuration, errors } = resolveConfiguration(sources);
  if (errors.length > 0) throw new CommandFailure('refused', errors.join('\n'));
  return {
    replicas: configuration['default.replication.factor'],
    minInSync: configuration['min.insync.replicas'],
  };
}
