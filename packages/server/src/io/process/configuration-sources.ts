import { existsSync } from 'node:fs';
import { parseArgs } from 'node:util';
import type { ConfigurationSources } from '@moldau/core';
import { readSettingsFile } from '@moldau/core/settings-file';

/** What the command line of a node says: `[FILE.properties] [--set name=value]... [--add-scram CREDENTIAL]...`. */
export interface GivenWords {
  readonly file: string | undefined;
  readonly sets: readonly string[];
}

/** Throws an error with one line for the user. */
export function parseWords(words: readonly string[]): GivenWords {
  const { values, positionals } = parseArgs({
    args: [...words],
    options: {
      set: { type: 'string', multiple: true, default: [] },
      'add-scram': { type: 'string', multiple: true },
    },
    allowPositionals: true,
  });
  if (positionals.length > 1) throw new Error(`one file of settings at most, not ${positionals.join(' ')}`);
  const users = values['add-scram'];
  return { file: positionals[0], sets: [...values.set, ...(users ? [`add.scram=${users.join('\n')}`] : [])] };
}

/**
 * All that says how a node is to be. `MOLDAU_DEFAULTS` names a file that everything else wins over, `MOLDAU_PROPERTIES` the one
 * that is read where the command line names none, if it is there. Throws an error with one line for the user.
 */
export function configurationSources(
  { file, sets }: GivenWords,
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
