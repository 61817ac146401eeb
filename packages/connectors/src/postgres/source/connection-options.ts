// Checks the option `connection`. `pg` ignores what it does not know, and connects to its defaults instead.
// No message repeats a value of the option, which may contain a password.
import { invalidConfig, type MoldauError } from '@moldau/core';

/** The configuration of a client of `pg`. */
export type ClientSettings = Readonly<Record<string, unknown>> & { readonly connectionString?: string };

const FIELDS = ['host', 'port', 'database', 'user'] as const;
type Field = (typeof FIELDS)[number];
/** What `pg` has made of the configuration, the environment and its defaults. */
type Resolved = Readonly<Partial<Record<Field, unknown>>>;

/** Where a connection leads. */
export interface ConnectionTarget extends Resolved {
  /** The schemas that other clients would search, and the name of that setting. */
  readonly searchPath: { readonly key: string; readonly schemas: readonly string[] } | undefined;
  readonly warnings: readonly string[];
}

interface Setting {
  readonly key: string;
  readonly value: unknown;
  readonly isParameter: boolean;
}

/** The names in libpq, JDBC, other drivers and ORMs, in lowercase and without separators. */
const NAMES = {
  host: /^(?:(?:pg|db)?host(?:name|addr|s)?|server(?:name)?|socket(?:path)?)$/,
  port: /^(?:pg|db)?port(?:number)?$/,
  database: /^(?:pg)?(?:database|db|dbname)(?:name)?$|^(?:initial)?catalog$/,
  user: /^(?:pg|db)?user(?:name)?$/,
  everything: /^(?:database|db|connection|jdbc)?(?:ur[il]|dsn)$|^conn(?:ection)?(?:string|info)$|^(?:pg)?service$/,
  schema: /^(?:current|default|db)?schemas?(?:name)?$|^(?:schema)?searchpath$/,
} as const;
const LOCAL_HOSTS = ['localhost', '127.0.0.1', '::1'];
const URL_PARTS = /^postgres(?:ql)?:\/\/(?:([^/?#]*)@)?([^/?#]*)\/?([^?#]*)/;
const ADDRESS = /^(?:\[[^\]]+\]|[^:]+)(?::\d+)?$/;
const WRITE_URL = 'write postgres://USER:PASSWORD@HOST:PORT/DATABASE';

export function invalidConnection(): MoldauError {
  return invalidConfig(
    '`connection` is neither a URL nor a client configuration with connectionString, host or database',
    `${WRITE_URL}, and percent-encode special characters`,
  );
}

function severalHosts(): MoldauError {
  return invalidConfig(
    '`connection` lists several hosts, which pg does not support',
    'name one host, such as a DNS name that follows the primary',
  );
}

/** Throws if `pg` cannot read the option. */
export function clientSettingsOf(connection: string | object): ClientSettings {
  const isUrl = typeof connection === 'string' || connection instanceof URL;
  const config = (isUrl ? { connectionString: String(connection) } : connection) as ClientSettings;
  if (!(config instanceof Object) || 'query' in config) throw invalidConnection();
  // With a misspelled or undefined option, `pg` would connect to its default database.
  if (!(config.connectionString || config.host || config.database)) throw invalidConnection();
  const url = config.connectionString ?? '/';
  const hosts = URL_PARTS.exec(url)?.[2]?.split(',') ?? [];
  if (hosts.length > 1 && hosts.every((host) => ADDRESS.test(host))) throw severalHosts();
  if (/^(?:postgres(?:ql)?:\/\/|socket:|\/)/.test(url)) return config;
  const [, scheme] = /^((?:jdbc:)?[\w+.-]+):\/\//.exec(url) ?? [];
  if (scheme !== undefined) throw invalidConfig(`\`connection\` has the scheme ${scheme}`, WRITE_URL);
  if (!/^\s*\w+\s*=(?!\s*["']?postgres(?:ql)?:)/.test(url)) throw invalidConnection();
  throw invalidConfig("`connection` has libpq's keyword=value form, which pg does not read", WRITE_URL);
}

/** Throws if `pg` ignores a setting in favor of a default. If another setting overrides it, that is only a warning. */
export function targetOf(config: ClientSettings, resolved: Resolved, service: string | undefined): ConnectionTarget {
  const { host, port, database, user } = resolved;
  // With `stream`, the application opens the socket.
  if (config.stream === undefined) checkHost(host);
  const settings = settingsIn(config);
  const stated = statedFields(config, settings);
  const warnings: string[] = [];
  for (const setting of settings) {
    const { key, isParameter } = setting;
    const fields = ignoredFields(setting, resolved);
    if (fields.length === 0) continue;
    const outcome = fields.map((field) => `the ${field} ${resolved[field]}`).join(' and ');
    const what = `pg ignores \`${key}\` in \`connection\`, and connects with ${outcome}`;
    const remedy = config.connectionString
      ? 'in postgres://USER:PASSWORD@HOST:PORT/DATABASE'
      : `as \`${fields.join('` and `')}\``;
    // In libpq, a parameter overrides the path of its URL.
    const isOverridden = fields.every((field) => stated.has(field)) && !(isParameter && isNamed(setting, 'database'));
    if (!isOverridden) throw invalidConfig(what, `remove it, and write the ${fields.join(' and the ')} ${remedy}`);
    warnings.push(`${what}. Remove it.`);
  }
  if (service && !stated.has('database'))
    warnings.push(`pg ignores PGSERVICE, and connects with the database ${database}. Name it in \`connection\`.`);
  return { host, port, database, user, searchPath: searchPathOf(config, String(user)), warnings };
}

export function searchPathOf(config: ClientSettings, user: string): ConnectionTarget['searchPath'] {
  const schema = settingsIn(config).findLast((setting) => isNamed(setting, 'schema'));
  return schema && { key: schema.key, schemas: schemasIn(String(schema.value), user) };
}

function checkHost(host: unknown): void {
  if (Array.isArray(host) || /^[^/]*,/.test(String(host))) throw severalHosts();
  if (/^[^/]*:\/\/|^[^/:]+:\d+$/.test(String(host)))
    throw invalidConfig(
      'the `host` of `connection` contains a port or a URL',
      'pass the port as `port`, or the URL as `connectionString`',
    );
}

/** Returns the keys of the configuration and then the parameters of its URL, unless they are empty. */
function settingsIn({ connectionString = '', ...others }: ClientSettings): Setting[] {
  const parameters = new URLSearchParams(/\?([^#]*)/.exec(connectionString)?.[1]);
  return [
    ...Object.entries(others).map(([key, value]) => ({ key, value, isParameter: false })),
    ...Array.from(parameters, ([key, value]) => ({ key, value, isParameter: true })),
  ].filter(
    ({ value }) =>
      value && (['string', 'number'].includes(typeof value) || Array.isArray(value) || value instanceof URL),
  );
}

function isNamed({ key }: Setting, subject: keyof typeof NAMES): boolean {
  return NAMES[subject].test(key.toLowerCase().replace(/^amp;|[^a-z]/g, ''));
}

/** Returns the fields that `pg` takes from the configuration. A URL replaces all keys, even with its defaults. */
function statedFields({ connectionString: url }: ClientSettings, settings: readonly Setting[]): Set<Field> {
  const has = (field: Field) => settings.some(({ key, isParameter }) => key === field && isParameter === Boolean(url));
  const [, user, host, path] = URL_PARTS.exec(url ?? '') ?? [];
  const isSocket = Boolean(url) && host === undefined;
  const database = isSocket ? /^\/\S* \S|[?&]db=/.test(url!) : url ? path : has('database');
  // The user selects a database only if none is named.
  const stated = { host: host || isSocket, port: host, user: user || database };
  return new Set(FIELDS.filter((field) => (field === 'database' ? database : stated[field] || has(field))));
}

/** Returns the fields in which the connection may differ from what the setting selects. */
function ignoredFields(setting: Setting, resolved: Resolved): Field[] {
  if (isNamed(setting, 'everything')) return ['host', 'database'];
  return FIELDS.filter((field) => {
    const [wanted, used] = [String(setting.value), String(resolved[field])];
    const isSameHost = field === 'host' && LOCAL_HOSTS.includes(wanted) && LOCAL_HOSTS.includes(used);
    const isSamePort = field === 'port' && Number.parseInt(wanted, 10) === resolved.port;
    return isNamed(setting, field) && wanted !== used && !isSameHost && !isSamePort;
  });
}

/** Prisma takes a name as it is, and JDBC folds it to lowercase as SQL does, so both spellings count. */
function schemasIn(list: string, user: string): string[] {
  return list.split(',').flatMap((entry) => {
    const name = entry.trim().replace(/^"(.*)"$/, '$1');
    if (name === '$user') return user;
    return name === entry.trim() ? [name, name.toLowerCase()] : name;
  });
}
