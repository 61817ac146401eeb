import { readFileSync } from 'node:fs';
import { type Configuration, decodeText, type Ports, Secret, StartRefused } from '@moldau/core';
import { type NamedCredential, parseScramArguments, ScramArgumentError } from '@moldau/security';
import { isFirstStart } from '../../node-identity.ts';

/**
 * Returns the initial SCRAM users from `add.scram`. A later start needs them only if the first one ended before the
 * cluster was formed. Their file may have been deleted since, so an invalid value fails only the first start.
 */
export function initialUsers(
  configuration: Configuration,
  { state, random, logger }: Pick<Ports, 'state' | 'random' | 'logger'>,
): NamedCredential[] {
  const given = configuration['add.scram']?.reveal();
  if (!given) return [];
  const isFirst = isFirstStart(state);
  const isController = configuration['process.roles'].includes('controller');
  if (!isFirst || !isController)
    logger.warn(
      '--add-scram applies only at the first start of a controller; create further users with `moldau users add`',
    );
  try {
    return parseScramArguments(new Secret(given.replace(/^@(.+)$/gm, (_line, file) => contentsOf(file))), random);
  } catch (error) {
    if (!(error instanceof ScramArgumentError)) throw error;
    if (isFirst) throw new StartRefused(`--add-scram: ${error.message}`, 'correct it, or leave it out');
    return [];
  }
}

function contentsOf(file: string): string {
  let text: string;
  try {
    text = decodeText(readFileSync(file.trim())).text;
  } catch (error) {
    throw new ScramArgumentError(`${file} cannot be read (${(error as NodeJS.ErrnoException).code})`);
  }
  if (text.trim() === '') throw new ScramArgumentError(`${file} is empty`);
  return text;
}
