import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'esbuild';
import * as sdk from '../../packages/client/src/index.ts';
import * as internal from '../../packages/client/src/internal.ts';

const FIRST = './first-sdk.cjs';
/** The exports of `core` that create a MoldauError. */
const CORE_ERRORS =
  'MoldauError, invalidCall, invalidConfig, checkOptions, checkAreOptions, checkIsList, clientConfiguration';

const sharedModules: Readonly<Record<string, string>> = {
  '@moldau/client': `export const { ${Object.keys(sdk)} } = first().sdk;`,
  '@moldau/client/internal': `export const { ${Object.keys(internal)} } = first().internal;`,
  '@moldau/client/tls-options': 'export const { tlsOptions } = first();',
  '@moldau/core': `export * from '@moldau/core'; export const { ${CORE_ERRORS} } = first().core;`,
};

/**
 * Several bundles in `lib` contain the SDK. This plugin makes them all export the copy that the process loaded first, so an
 * error from a test cluster's client is an instance of the MoldauError that the test imports. `moldau/processing`, `moldau/schemas`
 * and `moldau/connectors` have no copy. They load the package's root, and take the SDK's internals from that first copy too.
 */
export function shareSdk(lib: string): Plugin {
  return {
    name: 'share-sdk',
    setup({ initialOptions, onEnd, onLoad, onResolve }) {
      onResolve({ filter: /^\.\/first-sdk\.cjs$/ }, () => ({ external: true }));
      onLoad({ filter: /\/packages\/client\/src\/index\.ts$/ }, ({ suffix }) => {
        if (suffix === '?own') return undefined;
        const contents = `import * as sdk from './index.ts?own';
          import * as internal from './internal.ts';
          import { tlsOptions } from './io/tls-options.ts';
          import * as core from '@moldau/core';
          import first from '${FIRST}';
          export const { ${Object.keys(sdk)} } = first({ sdk, internal, tlsOptions, core: { ${CORE_ERRORS.replaceAll(/\w+/g, '$&: core.$&')} } }).sdk;`;
        return { contents };
      });
      onResolve({ filter: /^@moldau\// }, ({ importer, path }) =>
        /\/packages\/(?:processing|schemas|connectors)\/src\//.test(importer) && path in sharedModules
          ? { path, namespace: 'shared' }
          : undefined,
      );
      onResolve({ filter: /^\.\/index\./, namespace: 'shared' }, () => ({ external: true }));
      onLoad({ filter: /./, namespace: 'shared' }, ({ path }) => ({
        contents: `import './index.${initialOptions.format === 'cjs' ? 'cjs' : 'js'}';
          import first from '${FIRST}';
          ${sharedModules[path]}`,
        resolveDir: import.meta.dirname,
      }));
      onEnd(() => writeFileSync(join(lib, FIRST), 'let first;\nmodule.exports = (sdk) => (first ??= sdk);\n'));
    },
  };
}
