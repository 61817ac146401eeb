import { type ObjectStore, resolveConfiguration } from '@moldau/core';
import { configurationSources } from '@moldau/server/io';
import { objectStoreOf } from '../../../packages/server/src/io/object-store/object-store-of.ts';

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

/** The port that a broker with these settings gets. */
export function openStore(settings: StoreSettings): ObjectStore & AsyncDisposable {
  const sets = Object.entries(settings).map((setting) => setting.join('='));
  const { configuration, errors } = resolveConfiguration(configurationSources({ file: undefined, sets }, {}));
  if (errors.length > 0) throw new Error(errors.join('\n'));
  const undo: (() => unknown)[] = [];
  const close = async () => void (await Promise.all(undo.map((step) => step())));
  return Object.assign(objectStoreOf(configuration, undo)!, { [Symbol.asyncDispose]: close });
}
