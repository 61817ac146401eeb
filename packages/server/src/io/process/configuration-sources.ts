import { existsSync } from 'node:fs';
import { parseArgs } from 'node:util';
import type { ConfigurationSources } from '@moldau/core';
import { readSettingsFile } from '@moldau/core/settings-file';

/** The command line of a node: `[FILE.properties] [--set name=value]... [--add-scram CREDENTIAL]...`. */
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
      'add-scram': { type: 'string', multiple: true },
    },
    allowPositionals: true,
  });
  if (positionals.length > 1) throw new Error(`expected at most one properties file, but got ${positionals.join(' ')}`);
  const users = values['add-scram'];
  return { file: positionals[0], sets: [...values.set, ...(users ? [`add.scram=${users.join('\n')}`] : [])] };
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
