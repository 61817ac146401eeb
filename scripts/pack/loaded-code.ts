// Keeps code out of the files that a client loads unless it needs that code.
import { createRequire } from 'node:module';
import type { Plugin } from 'esbuild';

const inPackage = (name: string, path: string) =>
  createRequire(new URL(`../../packages/${name}/package.json`, import.meta.url)).resolve(path);

/** The module that the client imports for each protocol, and the name of its CommonJS file. */
const lateModules = [
  { name: 'kafka-transport', importer: 'client', path: '@moldau/kafka-transport/sockets' },
  { name: 'grpc-js', importer: 'rpc', path: '@grpc/grpc-js' },
] as const;

/** The entry points that `requireLate` refers to. */
export const LATE_FILES = Object.fromEntries(
  lateModules.map(({ name, importer, path }) => [name, inPackage(importer, path)]),
);

/**
 * esbuild cannot split CommonJS, so each protocol gets a file of its own (KT9). The transport's file has its own copy of
 * `core`, so nothing that crosses its boundary may be tested with `instanceof`. A stub calls `require`, because jest has no
 * dynamic `import`. The peer `pg` gets such a stub too.
 */
export const requireLate: Plugin = {
  name: 'require-late',
  setup({ onLoad, onResolve }) {
    for (const { name, path } of lateModules)
      onResolve({ filter: new RegExp(`^${path}$`) }, () => ({ path: `./${name}.cjs`, namespace: 'late' }));
    onResolve({ filter: /./, namespace: 'late' }, () => ({ external: true }));
    onResolve({ filter: /^pg$/ }, ({ path }) => ({ path, namespace: 'late' }));
    onLoad({ filter: /./, namespace: 'late' }, ({ path }) => ({
      contents: `module.exports = require('${path}');`,
    }));
  },
};

/** grpc-js needs protobufjs only for its channelz and ORCA services, which neither a client nor a node uses. */
export const withoutProtoLoader: Plugin = {
  name: 'without-proto-loader',
  setup({ onLoad, onResolve }) {
    onResolve({ filter: /^@grpc\/proto-loader$/ }, ({ importer, path }) =>
      importer.includes('/grpc-js/') ? { path, namespace: 'unused' } : undefined,
    );
    onLoad({ filter: /./, namespace: 'unused' }, ({ path }) => ({
      contents: `throw new Error('${path} is not part of this bundle');`,
    }));
  },
};
