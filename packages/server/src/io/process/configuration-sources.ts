import { existsSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { addressesOf, type ConfigurationSources } from '@moldau/core';
import { readSettingsFile } from '@moldau/core/settings-file';

/** The command line of a node: `[FILE.properties] [--set name=value]... [--join SEED]... [--add-scram CREDENTIAL]...`. */
export interface NodeArguments {
  readonly file: string | undefined;
  readonly sets: readonly string[];
}

/** Throws an error with a one-line message for the user. */
export function parseArguments(args: readonly string[]): NodeArguments {
  const { values, positionals } = parseArgs({
    args: [...args],
    options: {
      set: { type: 'string', multiple: true, default: [] },
      join: { type: 'string', multiple: true },
      'add-scram': { type: 'string', multiple: true },
    },
    allowPositionals: true,
  });
  if (positionals.length > 1) throw new Error(`expected at most one properties file, but got ${positionals.join(' ')}`);
  const users = values['add-scram'];
  const seeds =
    values.join && addressesOf(values.join, false, "remove the prefix, because the node's settings decide about TLS");
  if (seeds !== undefined && 'invalid' in seeds)
    throw new Error(`--join ${values.join}: expected the peer address of a node; ${seeds.hint}`);
  const sets = [
    ...values.set,
    ...(seeds ? [`controller.quorum.bootstrap.servers=${seeds}`] : []),
    ...(users ? [`add.scram=${users.join('\n')}`] : []),
  ];
  return { file: positionals[0], sets };
}

/**
 * Collects all sources of a node's settings. `MOLDAU_DEFAULTS` names the file with the lowest precedence.
 * `MOLDAU_PROPERTIES` names an optional file that is read if the command line names none. Throws an error with a
 * one-line message for the user.
 */
export function configurationSources(
  { file, sets }: NodeArguments,
  environment: Readonly<Record<string, string | undefined>>,
): ConfigurationSources {
  const { MOLDAU_DEFAULTS: defaults, MOLDAU_PROPERTIES: usual } = environment;
  const found = file ?? (usual && existsSync(usual) ? usual : undefined);
  return {
    defaults: defaults ? readSettingsFile(defaults) : '',
    properties: found === undefined ? '' : readSettingsFile(found),
    environment,
    sets,
  };
}
