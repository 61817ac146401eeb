import { createRequire } from 'node:module';
import { INSTALL_PARTS, MoldauError, missingPart } from '@moldau/core';

/**
 * Loads a native package by its name on first use, so that a process pays only for the codecs its clients choose. The function throws a
 * MoldauError, UNSUPPORTED_COMPRESSION_TYPE, where the package has nothing for this machine.
 */
export function nativeModule<Module>(name: string): () => Module {
  let loaded: Module | undefined;
  return () => {
    try {
      loaded ??= createRequire(import.meta.url)(name) as Module;
      return loaded;
    } catch (cause) {
      const hint = `${INSTALL_PARTS}; a bundled program needs ${name} in a node_modules beside or above the bundle`;
      throw new MoldauError('UNSUPPORTED_COMPRESSION_TYPE', missingPart(name), { hint, cause });
    }
  };
}
