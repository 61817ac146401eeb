import { readFileSync } from 'node:fs';
import { basename, extname, join } from 'node:path';
import type { Loader, Plugin } from 'esbuild';

const root = join(import.meta.dirname, '../..');

/** Returns the expression that replaces `import.meta.url`, given the module's path in the package. */
export type ModuleUrl = (path: string) => string;

/**
 * Modules locate protos, native packages and each other through `import.meta.url`. This plugin gives each bundled module the URL
 * that it would have if the package's root were the checkout. lmdb resolves its native binary from `lmdb/`. The checksum addon
 * is an export of the package `owner`, which is `@moldau/records` in the checkout.
 */
export function rewriteModuleUrls(urlOf: ModuleUrl, owner: string): Plugin {
  return {
    name: 'rewrite-module-urls',
    setup({ onLoad, onResolve, resolve }) {
      const load = (path: string, packed: string) => {
        const contents = readFileSync(path, 'utf8')
          .replaceAll('import.meta.url', urlOf(packed))
          .replaceAll('@moldau/records/crc32c-', `${owner}/crc32c-`);
        return { contents, loader: extname(path).slice(1) as Loader };
      };
      // ordered-binary evaluates code that refers to its own variables, which keep their names only in the CommonJS build.
      onResolve({ filter: /^ordered-binary(\/index\.js)?$/ }, ({ path, resolveDir, kind }) =>
        kind === 'require-call' ? undefined : resolve(path, { resolveDir, kind: 'require-call' }),
      );
      onLoad({ filter: /\/packages\/[^/]+\/src\/.*\.ts$/ }, ({ path }) => load(path, path.slice(root.length + 1)));
      onLoad({ filter: /\/node_modules\/lmdb\/[^/]+\.js$/ }, ({ path }) => load(path, `lmdb/${basename(path)}`));
    },
  };
}
