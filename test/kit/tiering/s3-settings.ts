import { type Configuration, type ObjectStore, type Resolved, resolveConfiguration } from '@moldau/core';
import { configurationSources } from '@moldau/server/io';
import { objectStoreOf } from '../../../packages/server/src/io/object-store/object-store-of.ts';
import { s3Route } from '../../../packages/server/src/io/object-store/s3-route.ts';

export const BUCKET = 'records';
export const KEYS = { accessKeyId: 'moldau-test', secretAccessKey: 'not-a-real-secret' } as const;

// No test may reach a real account or the metadata service of an instance.
for (const name of Object.keys(process.env)) if (name.startsWith('AWS_')) delete process.env[name];
process.env.AWS_EC2_METADATA_DISABLED = 'true';

export type StoreSettings = Readonly<Record<string, string>>;

/** The settings of a broker for a server on loopback. */
export function s3Settings(endpoint: string, path = `${BUCKET}/cluster`): StoreSettings {
  return {
    'remote.log.storage.url': `s3://${path}`,
    'remote.log.storage.s3.endpoint': endpoint,
    'remote.log.storage.s3.access.key.id': KEYS.accessKeyId,
    'remote.log.storage.s3.secret.access.key': KEYS.secretAccessKey,
  };
}

export function resolveSettings(settings: StoreSettings): Resolved<Configuration> {
  const sets = Object.entries(settings).map((setting) => setting.join('='));
  return resolveConfiguration(configurationSources({ file: undefined, sets }, {}));
}

/** The port that a broker with these settings and variables gets. */
export function openStore(settings: StoreSettings, environment: StoreSettings = {}): ObjectStore & AsyncDisposable {
  const { configuration, errors } = resolveSettings(settings);
  if (errors.length > 0) throw new Error(errors.join('\n'));
  const undo: (() => unknown)[] = [];
  const close = async () => void (await Promise.all(undo.map((step) => step())));
  return Object.assign(objectStoreOf({ configuration }, undo, s3Route(configuration, environment))!, {
    [Symbol.asyncDispose]: close,
  });
}
