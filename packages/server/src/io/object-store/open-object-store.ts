import {
  type Configuration,
  type Logger,
  type ObjectStore,
  StartRefused,
  storeLocation,
  unexpandedStoreUrl,
} from '@moldau/core';
import { STORES_PREFIX } from '@moldau/tiering';
import { objectStoreOf } from './object-store-of.ts';
import type { S3Route } from './s3-route.ts';

const LOOKUP_MS = 10_000;

/** How a broker reaches its S3 server, if it has one. Throws a StartRefused for an unusable truststore or proxy. */
export async function storeRoute(configuration: Configuration): Promise<S3Route | undefined> {
  const url = configuration['remote.log.storage.url'];
  const usesS3 = url !== null && storeLocation(url).kind === 's3' && configuration['process.roles'].includes('broker');
  return usesS3 ? (await import('./s3-route.ts')).s3Route(configuration, process.env) : undefined;
}

/** The store of a starting broker, if it has one. Throws a StartRefused if its settings cannot be applied. */
export async function openObjectStore(
  { configuration, logger }: { readonly configuration: Configuration; readonly logger: Logger },
  { isNewNode }: { readonly isNewNode: boolean },
  undo: (() => unknown)[],
): Promise<ObjectStore | undefined> {
  const url = configuration['remote.log.storage.url'];
  if (url === null || !configuration['process.roles'].includes('broker')) return undefined;
  const isS3 = storeLocation(url).kind === 's3';
  const route = await storeRoute(configuration);
  for (const warning of route?.warnings ?? []) logger.warn(warning);
  const store = objectStoreOf({ configuration, logger }, undo, route)!;
  const unexpanded = isNewNode ? unexpandedStoreUrl(url) : undefined;
  if (unexpanded === undefined) return store;
  // A new node may join or restore a cluster that has its objects there. A directory was created on purpose.
  const lack = await store.list(STORES_PREFIX, {}, AbortSignal.timeout(LOOKUP_MS)).then(
    ({ objects }) => (isS3 && objects.length === 0 ? 'no store was found there' : undefined),
    // A bucket that cannot be listed may well have objects. The broker checks it again before its first upload.
    ({ message }: Error) => (isS3 ? undefined : `the directory cannot be read (${message})`),
  );
  if (lack !== undefined) throw new StartRefused(`${unexpanded}, and ${lack}`, 'write the value itself');
  return store;
}
