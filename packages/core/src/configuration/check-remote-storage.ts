import { logDirContaining } from './check-log-dirs.ts';
import type { Configuration } from './configuration.ts';
import type { GivenSetting } from './given-setting.ts';

const URL_SETTING = 'remote.log.storage.url';
const KEYS = ['remote.log.storage.s3.access.key.id', 'remote.log.storage.s3.secret.access.key'] as const;

/** Where the objects of tiered topics are. A prefix is empty or ends with a slash. */
export type StoreLocation =
  | { readonly kind: 'directory'; readonly path: string }
  | { readonly kind: 's3'; readonly bucket: string; readonly prefix: string };

/** Splits a valid `remote.log.storage.url`. The path is taken as it is written, without percent-decoding. */
export function storeLocation(url: string): StoreLocation {
  if (url.startsWith('file://')) return { kind: 'directory', path: url.slice('file://'.length) };
  const [bucket = '', ...names] = url.slice('s3://'.length).split('/').filter(Boolean);
  return { kind: 's3', bucket, prefix: names.map((name) => `${name}/`).join('') };
}

/** Finds the settings of the object store that contradict each other. */
export function remoteStorageErrors(configuration: Configuration, given: ReadonlyMap<string, GivenSetting>): string[] {
  const url = configuration[URL_SETTING];
  if (url === null) return [];
  const named = `${given.get(URL_SETTING)?.origin}=${url}`;
  const location = storeLocation(url);
  if (location.kind === 'directory') {
    const directory = logDirContaining(configuration, location.path);
    return directory === undefined
      ? []
      : [`${named}: the store is inside the log directory ${directory}, and would be lost with it; move it`];
  }
  const missing = KEYS.filter((name) => configuration[name] === null);
  if (configuration['remote.log.storage.s3.credentials'] === 'aws')
    return missing.length === KEYS.length
      ? []
      : [`${named}: remote.log.storage.s3.credentials=aws does not use ${KEYS.join(' and ')}; remove one or the other`];
  if (missing.length === 0 || !configuration['process.roles'].includes('broker')) return [];
  return [`${named}: set ${missing.join(' and ')}, or remote.log.storage.s3.credentials=aws`];
}

/** Reports the S3 settings that are given without an S3 store. */
export function remoteStorageNotes(configuration: Configuration, given: ReadonlyMap<string, GivenSetting>): string[] {
  if (configuration[URL_SETTING]?.startsWith('s3:')) return [];
  return [...given]
    .filter(([name]) => name.startsWith('remote.log.storage.s3.'))
    .map(([, { origin }]) => `${origin}: has no effect, because ${URL_SETTING} names no S3 bucket`);
}
