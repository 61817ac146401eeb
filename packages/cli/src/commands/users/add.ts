import { randomBytes } from 'node:crypto';
import { resolve } from 'node:path';
import { buffer } from 'node:stream/consumers';
import type { Cluster } from '@moldau/client';
import { decodeText, type MoldauError, placeholderInNewPassword } from '@moldau/core';
import { shellWord } from '@moldau/operations/terminal';
import { isSameSecret, iterationsFault, passwordFault, userNameFault } from '@moldau/security';
import { connectMoldau, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, jsonOption, repeatable } from '../../command.ts';
import { CommandFailure } from '../../command-failure.ts';
import { replacePassword } from '../../secure/write-secrets.ts';
import { printJson, printNotice } from '../../terminal/print.ts';
import { promptPassword } from '../../terminal/prompt-password.ts';

export const options = {
  ...connectOptions,
  role: { ...repeatable, describe: 'Add the user to this role, such as ops' },
  generate: {
    type: 'boolean',
    default: false,
    describe: 'Generate a password and print it once, instead of reading it from a prompt or stdin',
  },
  'keep-password': {
    type: 'boolean',
    default: false,
    describe: 'Only add roles, also for a user who authenticates with a certificate or a token',
  },
  iterations: { type: 'number', default: 8192, describe: 'The SCRAM iteration count, from 4096 to 16384' },
  ...jsonOption,
} as const;

export const help: Help = {
  positionals: { name: 'The user name' },
  notes: [
    'The command creates a user or replaces its password, for both SCRAM mechanisms at once.',
    'It prompts for the password, or reads it from a pipe in UTF-8, UTF-16 or Latin-1. `--generate` prints the ' +
      'password only once.',
    'With `--dir`, a new password of admin or prometheus is also written to the files of `moldau secure`.',
  ],
  examples: [['Create a user with a generated password and a role', 'moldau users add alice --generate --role ops']],
};

const GENERATED_BYTES = 24;

/**
 * Creates a user or changes its password. No option takes the password, because it would appear in the process list.
 */
export async function run(args: Arguments<typeof options, { readonly name: string }>): Promise<void> {
  const { name, role: roles, iterations } = args;
  const fault = faultIn(args);
  if (fault !== undefined) throw new CommandFailure('usage', fault);
  await using cluster = await connectMoldau('moldau users', args);
  const generated = args.generate ? randomBytes(GENERATED_BYTES).toString('base64url') : undefined;
  const replaced = !args.keepPassword && (await hasPassword(cluster, name));
  const password = args.keepPassword ? undefined : (generated ?? (await givenPassword(name)));
  if (password !== undefined) await cluster.admin.setUser(name, password, { iterations });
  // Print the password first, so that it is not lost if changing the roles fails.
  if (!args.json && generated !== undefined) process.stdout.write(`${generated}\n`);
  if (password !== undefined && args.dir !== undefined && args.bootstrap === undefined)
    for (const file of replacePassword(resolve(args.dir), name, password)) printNotice(`${file} has the new password`);
  await cluster.admin.alterRoles(name, { add: roles });
  if (args.json) return printJson({ name, roles, replaced, ...(generated !== undefined && { password: generated }) });
  if (replaced) printNotice(`${name} already existed: its password was replaced, and its connections were closed`);
  else if (!args.keepPassword) printNotice(`${name} can authenticate`);
  if (roles.length > 0) printNotice(`${name} is a member of ${roles.join(', ')}`);
}

/** Whether the user already has a password. Undefined if the caller lacks the permission to list users. */
async function hasPassword({ admin }: Cluster, name: string): Promise<boolean | undefined> {
  try {
    return (await admin.listUsers()).some((user) => user.name === name);
  } catch (error) {
    if ((error as MoldauError).error === 'CLUSTER_AUTHORIZATION_FAILED') return undefined;
    throw error;
  }
}

function faultIn(args: Arguments<typeof options, { readonly name: string }>): string | undefined {
  const { name, role: roles } = args;
  const mistyped = userNameFault(name);
  if (mistyped !== undefined) return mistyped;
  if (name.startsWith('User:')) return `leave out the User: prefix; run moldau users add ${shellWord(name.slice(5))}`;
  const odd = roles.find((role) => !/^(?:Role:)?[^\s:,]+$/.test(role));
  if (odd !== undefined) return `--role '${odd}': a role name is one word, such as ops`;
  if (roles.length > 0 && name.includes(',')) return 'a user whose name contains a comma cannot have a role';
  if (args.keepPassword && (args.generate || roles.length === 0))
    return '--keep-password requires --role, and cannot be combined with --generate';
  return iterationsFault(args.iterations);
}

/** Prompts twice on a terminal, or reads one line from a pipe. */
async function givenPassword(name: string): Promise<string> {
  const { isTTY } = process.stdin;
  const password = isTTY
    ? await promptPassword(`password for ${name}: `)
    : decodeText(await buffer(process.stdin)).text.replace(/\r?\n$/, '');
  if (isTTY && !isSameSecret(password, await promptPassword('repeat the password: ')))
    throw new CommandFailure('rejected', 'the passwords differ; type the same password at both prompts');
  if (password === '' || /[\r\n]/.test(password))
    throw new CommandFailure(
      'rejected',
      'the password must be one non-empty line; type it, pipe it in, or use --generate',
    );
  const garbled = passwordFault(password);
  if (garbled !== undefined) throw new CommandFailure('rejected', `${garbled}; give it as UTF-8`);
  const placeholder = placeholderInNewPassword(password);
  if (placeholder !== undefined)
    throw new CommandFailure(
      'rejected',
      `the password contains ${placeholder}, which is not expanded; give the value itself`,
    );
  return password;
}
