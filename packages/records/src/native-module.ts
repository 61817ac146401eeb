import { createRequire } from 'node:module';
import { MoldauError, missingPart } from '@moldau/core';

/**
 * Returns a function that loads a native package on first use, so that a process loads only the codecs it needs. The
 * function throws UNSUPPORTED_COMPRESSION_TYPE if the package is not available on this machine.
 */
export function nativeModule<Module>(name: string): () => Module {
  let loaded: Module | undefined;
  return () => {
    try {
      loaded ??= createRequire(import.meta.url)(name) as Module;
      return loaded;
    } catch (cause) {
      const { what, hint: remedy } = missingPart(name, cause);
      const hint = `${remedy}; a bundled program needs ${name} in a node_modules beside or above the bundle`;
      throw new MoldauError('UNSUPPORTED_COMPRESSION_TYPE', what, { hint, cause });
    }
  };
}
