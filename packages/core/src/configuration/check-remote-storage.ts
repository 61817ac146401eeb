import { logDirContaining } from './check-log-dirs.ts';
import type { Configuration } from './configuration.ts';
import type { GivenSetting } from './given-setting.ts';
import { placeholderInName } from './placeholders.ts';
import { remoteStorageSettings } from './remote-storage-settings.ts';
import type { Setting } from './setting.ts';

type Given = ReadonlyMap<string, GivenSetting>;

const S3 = 'remote.log.storage.s3';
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

/** Describes the placeholder in a `remote.log.storage.url`, if it has one. */
export function unexpandedStoreUrl(url: string): string | undefined {
  const placeholder = placeholderInName(url);
  return placeholder && unexpanded(URL_SETTING, placeholder);
}

/**
 * Returns a further remedy if the endpoint seems to contain the bucket. A host often begins like the bucket by chance, so
 * `inPathOnly` ignores it.
 */
export function bucketInEndpoint(configuration: Configuration, { inPathOnly = false } = {}): string | undefined {
  const location = storeLocation(configuration[URL_SETTING] ?? 'file:///');
  const endpoint = URL.parse(configuration[`${S3}.endpoint`] ?? '');
  if (location.kind !== 's3' || endpoint === null) return undefined;
  const { protocol, host, pathname } = endpoint;
  const names = pathname.split('/');
  const at = names.indexOf(location.bucket);
  if (at >= 0)
    return `${S3}.endpoint must not contain the bucket, so it should probably be ${protocol}//${host}${names.slice(0, at).join('/')}`;
  if (inPathOnly || !host.startsWith(`${location.bucket}.`) || /^[\d.:]+$/.test(host)) return undefined;
  return `if ${host} is the address of the bucket and not of the server, set ${S3}.endpoint to ${protocol}//${host.slice(location.bucket.length + 1)}`;
}

/**
 * Adds the errors in the settings of the object store to those of the parser. The error about a placeholder replaces the
 * one about the form of the same value.
 */
export function withRemoteStorageErrors(
  parsing: readonly string[],
  configuration: Configuration,
  given: Given,
): string[] {
  const found = placeholders(configuration, given);
  return [
    ...parsing
      .filter((error) => !found.some(({ origin }) => error.startsWith(`${origin}=`)))
      .map(withoutUrlCredentials),
    ...found.map(({ origin, placeholder }) => `${unexpanded(origin, placeholder)}; write the value itself`),
    ...locationErrors(configuration, given),
    ...(isS3(configuration) ? contradictions(configuration, given) : []),
  ];
}

function withoutUrlCredentials(error: string): string {
  return error.replace(/^([^=]*(?:endpoint|proxy.url)=(?:\w+:\/\/)?).*@/is, '$1(hidden)@');
}

function unexpanded(origin: string, placeholder: string): string {
  return `${origin} contains the placeholder ${placeholder}, which is not expanded`;
}

function isS3(configuration: Configuration): boolean {
  return configuration[URL_SETTING]?.startsWith('s3:') ?? false;
}

/** Leaves out a URL of the right form, because a cluster may already have its objects there. The broker checks that. */
function placeholders(configuration: Configuration, given: Given): { origin: string; placeholder: string }[] {
  const usesS3 = isS3(configuration) && configuration['process.roles'].includes('broker');
  return Object.entries<Setting>(remoteStorageSettings).flatMap(([name, { sensitive, form }]) => {
    const { origin = '', text = '' } = given.get(name) ?? {};
    const isMalformed = form !== undefined && !form.pattern.test(text.trim());
    // What precedes an @ may be a password.
    const placeholder =
      !sensitive && (isMalformed || (usesS3 && name.startsWith(S3))) && placeholderInName(text.replace(/.*@/s, ''));
    // A real user name or path may contain such characters.
    const isFreeText = /\.(?:access\.key\.id|username|location)$/.test(name);
    const isMeant = placeholder && (!isFreeText || placeholder === text.trim() || /^\$[{(]|^\{\{/.test(placeholder));
    return isMeant ? { origin, placeholder } : [];
  });
}

function contradictions(configuration: Configuration, given: Given): string[] {
  const errors: string[] = [];
  const originOf = (name: string) => given.get(`${S3}.${name}`)?.origin;
  if (configuration[`${S3}.server.side.encryption`] === 'AES256' && configuration[`${S3}.kms.key.id`] !== null)
    errors.push(
      `${originOf('server.side.encryption')}=AES256 uses no KMS key; write aws:kms, or remove ${originOf('kms.key.id')}`,
    );
  if (configuration[`${S3}.proxy.password`] !== null && configuration[`${S3}.proxy.username`] === null)
    errors.push(`${originOf('proxy.password')} has no user; set ${S3}.proxy.username`);
  return errors;
}

function locationErrors(configuration: Configuration, given: Given): string[] {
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

/** Reports a doubtful URL or endpoint, and the S3 settings that have no effect. */
export function remoteStorageNotes(configuration: Configuration, given: Given): string[] {
  const inUrl = unexpandedStoreUrl(configuration[URL_SETTING] ?? '');
  const notes = inUrl
    ? [`${inUrl}; correct it, and if the store already has objects, move them while the brokers are stopped`]
    : [];
  const withoutEffect = (prefix: string, reason: string) => {
    for (const [name, { origin }] of given)
      if (name.startsWith(prefix)) notes.push(`${origin}: has no effect, because ${reason}`);
  };
  if (!isS3(configuration)) {
    withoutEffect(`${S3}.`, `${URL_SETTING} names no S3 bucket`);
    return notes;
  }
  if ((configuration[`${S3}.proxy.url`] ?? 'none') === 'none')
    for (const name of ['username', 'password']) withoutEffect(`${S3}.proxy.${name}`, `${S3}.proxy.url names no proxy`);
  const misplaced = bucketInEndpoint(configuration, { inPathOnly: true });
  return misplaced === undefined ? notes : [...notes, misplaced];
}
