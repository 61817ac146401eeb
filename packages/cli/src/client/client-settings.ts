import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  blameCommandLine,
  type ClientOptions,
  clientSettings,
  optionName,
  reasonWithoutEffect,
  resolveClientConfiguration,
  type Settings,
  type SettingValue,
} from '@moldau/core';
import { readCluster } from '../cluster/cluster-file.ts';
import { repeatable } from '../command.ts';
import { CommandFailure } from '../command-failure.ts';
import { readPropertiesFile } from '../properties-file.ts';
import { printNotice } from '../terminal/print.ts';

export const clientSettingOptions = {
  set: { ...repeatable, describe: 'A client setting, as name=value' },
} as const;

/** The options that locate the file of client settings. */
export interface SettingsSource {
  /** A list for `topics create`, whose `--config` also takes topic settings. */
  readonly config?: string | readonly string[] | undefined;
  readonly commandConfig?: string | undefined;
  readonly dir?: string | undefined;
}

/** Caches the settings per command invocation, because the file may be a pipe that can be read only once. */
const read = new WeakMap<SettingsSource, ClientOptions>();

/** Returns the settings of the file and of `--set` as SDK options. Settings without effect are reported on stderr. */
export function givenClientSettings(args: SettingsSource & { readonly set: readonly string[] }): ClientOptions {
  return settingsOf(args, args.set);
}

/** Reports on stderr the given settings that have no effect, because the cluster has turned out to be Moldau. */
export function noteKafkaOnlySettings(given: object): void {
  for (const [name, { kafkaOnly }] of Object.entries(clientSettings as Settings))
    if (kafkaOnly && optionName(name) in given) printNotice(`${name}: ${reasonWithoutEffect(name)}`);
}

/** Returns only the settings that concern the connection. */
export function connectionSettings(args: SettingsSource): ClientOptions {
  const isForConnection =
    /^(?:bootstrap|client|security|ssl|sasl|username|password|request|default|retry|reconnect|socket)/;
  return Object.fromEntries(Object.entries(settingsOf(args, [])).filter(([name]) => isForConnection.test(name)));
}

/** Supplies the file's text for a command that has read it already. It must precede every other use of the settings. */
export function useProperties(
  args: SettingsSource & { readonly set: readonly string[] },
  properties: string,
): ClientOptions {
  return settingsOf(args, args.set, properties);
}

function settingsOf(args: SettingsSource, sets: readonly string[], properties?: string): ClientOptions {
  const known = read.get(args);
  if (known !== undefined) return known;
  const options = parseClientSettings({ properties: properties ?? propertiesOf(args), sets });
  read.set(args, options);
  return options;
}

/** Converts settings to SDK options. Throws a CommandFailure if one is invalid. */
export function parseClientSettings(sources: Parameters<typeof resolveClientConfiguration>[0]): ClientOptions {
  const { configuration, given, notes, errors } = resolveClientConfiguration(sources);
  if (errors.length > 0) throw new CommandFailure(blameCommandLine(errors) ? 'usage' : 'rejected', errors.join('; '));
  for (const note of notes) printNotice(note);
  const values = configuration as Readonly<Record<string, SettingValue>>;
  return Object.fromEntries([...given].map((name) => [optionName(name), values[name]]));
}

/**
 * Reads the file given by an option, else the `admin.properties` of `--dir`. Without `--dir`, `MOLDAU_CONFIG` is the
 * fallback.
 */
export function propertiesOf({ config, commandConfig, dir }: SettingsSource): string {
  const files = [commandConfig ?? [], typeof config === 'string' ? config : (config?.filter(isFileName) ?? [])].flat();
  if (files.length > 1)
    throw new CommandFailure('usage', `only one client settings file is allowed, but got ${files.join(' and ')}`);
  if (dir === undefined) {
    const file = files[0] ?? (process.env.MOLDAU_CONFIG || undefined);
    return file === undefined ? '' : readPropertiesFile(file);
  }
  const brokers = readCluster(dir).nodes.filter(({ roles }) => roles.includes('broker'));
  const file = files[0] ?? [join(dir, 'admin.properties')].find((path) => existsSync(path));
  const addresses = `bootstrap.servers=${brokers.map(({ client }) => client).join()}\n`;
  return file === undefined ? addresses : addresses + readPropertiesFile(file);
}

/** Distinguishes a file name from a `name=value` setting, for a `--config` option that takes both. */
export function isFileName(word: string): boolean {
  return !word.includes('=') && existsSync(word);
}
