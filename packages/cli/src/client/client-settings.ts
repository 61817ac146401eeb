import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { blameCommandLine, type ClientOptions, resolveClientConfiguration, type SettingValue } from '@moldau/core';
import { readCluster } from '../cluster/cluster-file.ts';
import { CommandFailure } from '../command-failure.ts';
import { readPropertiesFile } from '../properties-file.ts';
import { printNotice } from '../terminal/print.ts';

export const clientSettingOptions = {
  set: { type: 'array', string: true, default: [] as string[], describe: 'A client setting, as name=value' },
} as const;

/** The options that say where client settings are. */
export interface SettingsPlace {
  /** A list where the command has a `--config` of its own. */
  readonly config?: string | readonly string[] | undefined;
  readonly commandConfig?: string | undefined;
  readonly dir?: string | undefined;
}

/** By the arguments of the command: a file may be a pipe, and is read once. */
const read = new WeakMap<SettingsPlace, ClientOptions>();

/** What the file and `--set` say, as the SDK takes it. Settings without effect are named on stderr. */
export function givenClientSettings(args: SettingsPlace & { readonly set: readonly string[] }): ClientOptions {
  return settingsOf(args, args.set);
}

/** Of them, those that say how the cluster is reached. */
export function connectionSettings(args: SettingsPlace): ClientOptions {
  const isForConnection =
    /^(?:bootstrap|client|security|ssl|sasl|username|password|request|default|retry|reconnect|socket)/;
  return Object.fromEntries(Object.entries(settingsOf(args, [])).filter(([name]) => isForConnection.test(name)));
}

function settingsOf(args: SettingsPlace, sets: readonly string[]): ClientOptions {
  const known = read.get(args);
  if (known !== undefined) return known;
  const { configuration, given, notes, errors } = resolveClientConfiguration({ properties: propertiesOf(args), sets });
  if (errors.length > 0) throw new CommandFailure(blameCommandLine(errors) ? 'usage' : 'refused', errors.join('; '));
  for (const note of notes) printNotice(note);
  const values = configuration as Readonly<Record<string, SettingValue>>;
  const options = Object.fromEntries([...given].map((name) => [camelCase(name), values[name]]));
  read.set(args, options);
  return options;
}

/** The file that an option names, else that of the directory, else that of `MOLDAU_CONFIG`. */
function propertiesOf({ config, commandConfig, dir }: SettingsPlace): string {
  const files = [commandConfig ?? [], typeof config === 'string' ? config : (config?.filter(isFileName) ?? [])].flat();
  if (files.length > 1) throw new CommandFailure('usage', `one file of client settings, not ${files.join(' and ')}`);
  if (dir === undefined) {
    const file = files[0] ?? (process.env.MOLDAU_CONFIG || undefined);
    return file === undefined ? '' : readPropertiesFile(file);
  }
  const brokers = readCluster(dir).nodes.filter(({ roles }) => roles.includes('broker'));
  const file = files[0] ?? [join(dir, 'admin.properties')].find((path) => existsSync(path));
  const addresses = `bootstrap.servers=${brokers.map(({ client }) => client).join()}\n`;
  return file === undefined ? addresses : addresses + readPropertiesFile(file);
}

/** Among the `name=value` of a command whose `--config` takes those. */
export function isFileName(word: string): boolean {
  return !word.includes('=') && existsSync(word);
}

function camelCase(name: string): string {
  return name.replace(/\.(.)/g, (_, letter: string) => letter.toUpperCase());
}
