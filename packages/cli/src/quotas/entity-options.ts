import { shellWord } from '@moldau/operations/terminal';
import { entityFault, entityParts, type QuotaEntity } from '@moldau/security';
import type { Arguments } from '../command.ts';
import { CommandFailure } from '../command-failure.ts';

/** The options that select a quota's entity. They start with `--for-`, because `--user` is used to authenticate. */
export const entityOptions = {
  'for-user': { type: 'string', describe: 'The quota of this user, named without User:' },
  'for-client': { type: 'string', describe: 'The quota of this client id; can be combined with a user' },
  'for-ip': { type: 'string', describe: 'The quota of this IP address' },
  'default-user': { type: 'boolean', default: false, describe: 'The default quota of users' },
  'default-client': { type: 'boolean', default: false, describe: 'The default quota of client ids' },
  'default-ip': { type: 'boolean', default: false, describe: 'The default quota of IP addresses' },
} as const;

/** Returns an empty entity if no option is given. */
export function givenEntity(args: Arguments<typeof entityOptions>): QuotaEntity {
  rejectTypedUser(args);
  return entityIn(args);
}

export function rejectTypedUser({ forUser }: Arguments<typeof entityOptions>): void {
  if (forUser?.startsWith('User:'))
    throw new CommandFailure('usage', `leave out the User: prefix; write --for-user ${shellWord(forUser.slice(5))}`);
}

function entityIn(args: Arguments<typeof entityOptions>): QuotaEntity {
  const fields = [
    ['user', 'user'],
    ['client', 'clientId'],
    ['ip', 'ip'],
  ] as const;
  const parts = fields.flatMap(([word, field]) => {
    const [name, isDefault] = [args[`for-${word}`], args[`default-${word}`]];
    if (name !== undefined && isDefault)
      throw new CommandFailure('usage', `give either --for-${word} or --default-${word}, not both`);
    return name === undefined && !isDefault ? [] : [[field, name ?? null]];
  });
  return Object.fromEntries(parts);
}

/** Throws a CommandFailure unless the options name an entity that can have a quota. */
export function requiredEntity(args: Arguments<typeof entityOptions>): QuotaEntity {
  const entity = entityIn(args);
  const parts = entityParts(entity);
  const fault =
    parts.length === 0
      ? 'an entity is missing; give --for-user, --for-client, --for-ip or one of the --default options'
      : entityFault(parts);
  if (fault !== undefined) throw new CommandFailure('usage', fault);
  return entity;
}
