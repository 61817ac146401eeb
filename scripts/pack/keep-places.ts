import { readFileSync } from 'node:fs';
import { basename, extname, join } from 'node:path';
import type { Loader, Plugin } from 'esbuild';

const root = join(import.meta.dirname, '../..');

/** What a bundle puts in place of `import.meta.url`, given a path in the package. */
export type Place = (path: string) => string;

/**
 * Modules find protos, native packages and each other from where they stand. Ours believe to stand there still: the root of the
 * package takes the place of the checkout's. The store looks from `lmdb/` for the binary of this processor. The checksum addon
 * is an export of the package `owner`, which is `@moldau/records` in the checkout.
 */
export function keepPlaces(place: Place, owner: string): Plugin {
  return {
    name: 'keep-places',
    setup({ onLoad, onResolve, resolve }) {
      const load = (path: string, packed: string) => {
        const contents = readFileSync(path, 'utf8')
          .replaceAll('import.meta.url', place(packed))
          .replaceAll('@moldau/records/crc32c-', `${owner}/crc32c-`);
        return { contents, loader: extname(path).slice(1) as Loader };
      };
      // It evaluates text that names its variables, and only those of a CommonJS module keep their names.
      onResolve({ filter: /^ordered-binary(\/index\.js)?$/ }, ({ path, resolveDir, kind }) =>
        kind === 'require-call' ? undefined : resolve(path, { resolveDir, kind: 'require-call' }),
      );
      onLoad({ filter: /\/packages\/[^/]+\/src\/.*\.ts$/ }, ({ path }) => load(path, path.slice(root.length + 1)));
      onLoad({ filter: /\/node_modules\/lmdb\/[^/]+\.js$/ }, ({ path }) => load(path, `lmdb/${basename(path)}`));
    },
  };
}
