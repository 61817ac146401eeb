import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'esbuild';
import * as sdk from '../../packages/client/src/index.ts';

const FIRST = './first-sdk.cjs';

/**
 * Several bundles in `lib` contain the SDK. This plugin makes them all export the copy that the process loaded first, so an
 * error from a test cluster's client is an instance of the MoldauError that the test imports.
 */
export function shareSdk(lib: string): Plugin {
  return {
    name: 'share-sdk',
    setup({ onEnd, onLoad, onResolve }) {
      onResolve({ filter: /^\.\/first-sdk\.cjs$/ }, () => ({ external: true }));
      onLoad({ filter: /\/packages\/client\/src\/index\.ts$/ }, ({ suffix }) => {
        if (suffix === '?own') return undefined;
        const contents = `import * as own from './index.ts?own';
          import first from '${FIRST}';
          export const { ${Object.keys(sdk)} } = first(own);`;
        return { contents };
      });
      onEnd(() => writeFileSync(join(lib, FIRST), 'let first;\nmodule.exports = (sdk) => (first ??= sdk);\n'));
    },
  };
}
