import { openSync } from 'node:fs';
import { ReadStream } from 'node:tty';
import { type ClientOptions, getOrCreate } from '@moldau/core';
import { CommandFailure } from '../command-failure.ts';
import { promptPassword } from '../terminal/prompt-password.ts';

/** A command that also uses a schema registry needs the password twice. */
const prompts = new Map<string, Promise<string>>();

/**
 * Returns the SASL settings for `--user`. No option takes the password, because all local users can see command lines.
 */
export async function userCredentials(username: string, given: ClientOptions): Promise<ClientOptions> {
  const password =
    process.env.MOLDAU_PASSWORD || (await getOrCreate(prompts, username, () => promptOnTerminal(username)));
  return {
    securityProtocol: given.securityProtocol?.endsWith('SSL') ? 'SASL_SSL' : 'SASL_PLAINTEXT',
    ...(given.saslMechanism === 'OAUTHBEARER' && { saslMechanism: null }),
    saslOauthbearerTokenFile: null,
    saslOauthbearerExtensions: null,
    username,
    password,
  };
}

/** Falls back to `/dev/tty` if stdin is not a terminal, because stdin may carry records. */
async function promptOnTerminal(username: string): Promise<string> {
  const prompt = `password for ${username}: `;
  if (process.stdin.isTTY) return promptPassword(prompt);
  let terminal: ReadStream;
  try {
    terminal = new ReadStream(openSync('/dev/tty', 'r'));
  } catch {
    const hint = 'set MOLDAU_PASSWORD, or put username and password in the --config file';
    throw new CommandFailure('usage', `--user ${username}: there is no terminal to prompt for the password; ${hint}`);
  }
  return promptPassword(prompt, terminal).finally(() => terminal.destroy());
}
