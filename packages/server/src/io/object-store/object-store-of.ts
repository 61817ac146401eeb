import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { bucketInEndpoint, type Configuration, type Logger, type ObjectStore, storeLocation } from '@moldau/core';
import { isCurrent } from '@moldau/core/is-current';
import { DirectoryStore } from './directory-store.ts';
import type { S3Route } from './s3-route.ts';
import type { S3Options, S3Store } from './s3-store.ts';

/** How long a node that stops waits for a mount that hangs. */
const CLOSE_MS = 5000;

/** The store of `remote.log.storage.url`, if any. It does no I/O until its first request. `undo` gets its cleanup. */
export function objectStoreOf(
  { configuration, logger }: { readonly configuration: Configuration; readonly logger?: Logger },
  undo: (() => unknown)[],
  route?: S3Route,
): ObjectStore | undefined {
  const url = configuration['remote.log.storage.url'];
  if (url === null) return undefined;
  const location = storeLocation(url);
  if (location.kind === 'directory') {
    const directory = new DirectoryStore(location.path);
    // The steps run in reverse, so the node's ports are closed before this wait.
    undo.unshift(() => closeDirectory(directory, url, logger));
    return directory;
  }
  const options = { ...location, ...s3Options(configuration), route };
  let loaded: S3Store | undefined;
  let loading: Promise<S3Store> | undefined;
  const store = () => {
    loading ??= loadS3().then(
      ({ S3Store }) => {
        loaded = new S3Store(options);
        return loaded;
      },
      (error) => {
        loading = undefined; // The next request tries again, because a lack of file descriptors passes.
        throw error;
      },
    );
    return loading;
  };
  undo.push(() => loading?.then((opened) => opened.close()).catch(() => {}));
  return {
    put: async (...request) => (await store()).put(...request),
    get: async (...request) => (await store()).get(...request),
    getInto: async (...request) => (await store()).getInto(...request),
    list: async (...request) => (await store()).list(...request),
    delete: async (...request) => (await store()).delete(...request),
    deleteMany: async (...request) => (await store()).deleteMany(...request),
    isVersioned: () => loaded?.isVersioned() ?? false,
  };
}

async function closeDirectory(store: DirectoryStore, url: string, logger: Logger | undefined): Promise<void> {
  if (await store.close(CLOSE_MS)) return;
  logger?.warn(
    `the object store has not responded within ${CLOSE_MS} ms; a request may finish after the node has stopped`,
    { url },
  );
}

function s3Options(configuration: Configuration): Omit<S3Options, 'bucket' | 'prefix' | 'route'> {
  const endpoint = configuration['remote.log.storage.s3.endpoint'] ?? undefined;
  const keys = {
    accessKeyId: configuration['remote.log.storage.s3.access.key.id'] ?? '',
    secretAccessKey: configuration['remote.log.storage.s3.secret.access.key']?.reveal() ?? '',
  };
  const kmsKeyId = configuration['remote.log.storage.s3.kms.key.id'] ?? undefined;
  return {
    endpoint,
    region: configuration['remote.log.storage.s3.region'],
    isPathStyle: configuration['remote.log.storage.s3.path.style'] ?? endpoint !== undefined,
    credentials: configuration['remote.log.storage.s3.credentials'] === 'aws' ? 'aws' : keys,
    timeoutMs: configuration['remote.log.storage.request.timeout.ms'],
    encryption:
      configuration['remote.log.storage.s3.server.side.encryption'] ?? (kmsKeyId === undefined ? undefined : 'aws:kms'),
    kmsKeyId,
    bucketInEndpoint: bucketInEndpoint(configuration),
  };
}

/** The AWS SDK is a separate bundle (scripts/bundle-late.ts), so that only a broker that uses S3 pays for it. */
async function loadS3(): Promise<{ readonly S3Store: typeof S3Store }> {
  const packed = new URL('../../../../../lib/s3-store.cjs', import.meta.url);
  const bundled = new URL('../../../dist/console/s3-store.cjs', import.meta.url);
  const built = existsSync(packed) ? packed : isCurrent(bundled) ? bundled : undefined;
  if (built !== undefined) return createRequire(built)(fileURLToPath(built));
  const source = new URL('s3-store.ts', import.meta.url);
  return await import(source.href);
}
