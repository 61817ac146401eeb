import { createRequire } from 'node:module';
import { MoldauError } from '@moldau/core';

/** Loads a module of an optional peer dependency. `user` is the call that needs it. */
export function loadPeer<Module>(module: string, user: string): Module {
  try {
    return createRequire(import.meta.url)(module);
  } catch (cause) {
    const name = /^(?:@[^/]+\/)?[^/]+/.exec(module)![0];
    const hint = `run \`npm install ${name}\``;
    throw new MoldauError('INVALID_CONFIG', `${user} cannot load the package ${name}`, { hint, cause, isLocal: true });
  }
}
