import type { ClientOptions } from '@moldau/core';

/** Returns `inherited` with the `own` options. One that is undefined is inherited too, except for the id of a group or transaction. */
export function overridden<Options extends ClientOptions>(inherited: Options, own: Options = {} as Options): Options {
  const given = Object.entries(own).filter(
    ([name, value]) => value !== undefined || name === 'groupId' || name === 'transactionalId',
  );
  return { ...inherited, ...Object.fromEntries(given) };
}
