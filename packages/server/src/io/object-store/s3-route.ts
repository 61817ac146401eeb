import { BlockList, isIP } from 'node:net';
import { unescape as unescapeUrl } from 'node:querystring';
import { createSecureContext, type SecureContext } from 'node:tls';
import { type Configuration, commonTlsSettings, StartRefused } from '@moldau/core';
import { TlsFault, type TlsSettingName, tlsContext } from '@moldau/security/tls';

export interface HttpProxy {
  /** It has no credentials, so messages may quote it. */
  readonly url: URL;
  readonly headers: Readonly<Record<string, string>>;
}

/** How a broker reaches an S3 server, and the token service of AWS. */
export interface S3Route {
  /** Undefined if only the CAs of the process are trusted. */
  readonly secureContext: SecureContext | undefined;
  /** Undefined if all connections are direct. */
  readonly proxyFor: ProxyChoice | undefined;
  readonly warnings: readonly string[];
}

type Scheme = 'http' | 'https';
type ProxyChoice = (scheme: Scheme, host: string, port: number) => HttpProxy | undefined;
type Environment = Readonly<Record<string, string | undefined>>;

const S3 = 'remote.log.storage.s3';
const TRUSTSTORE = `${S3}.ssl.truststore.location`;
const PROXY = `${S3}.proxy.url`;

/** Reads the truststore and the proxy variables. Throws a StartRefused if a setting cannot be applied. */
export function s3Route(configuration: Configuration, environment: Environment): S3Route {
  const warnings: string[] = [];
  const own = trustedCertificates(configuration, environment, warnings);
  const secureContext = own && createSecureContext({ allowPartialTrustChain: true });
  // The option `ca` would replace the CAs of the process, and Node cannot list those of --use-openssl-ca.
  for (const certificate of own ?? []) secureContext!.context.addCACert(certificate);
  return { secureContext, proxyFor: proxyChoice(configuration, environment, warnings), warnings };
}

function trustedCertificates(
  configuration: Configuration,
  { AWS_CA_BUNDLE }: Environment,
  warnings: string[],
): string[] | undefined {
  const given = configuration[TRUSTSTORE];
  const location = given ?? AWS_CA_BUNDLE?.trim();
  const password = configuration[`${S3}.ssl.truststore.password`];
  if (!location) {
    if (password !== null)
      warnings.push(`${S3}.ssl.truststore.password: has no effect, because ${TRUSTSTORE} is not set`);
    return undefined;
  }
  const values: Partial<Record<TlsSettingName, unknown>> = {
    'ssl.truststore.location': location,
    'ssl.truststore.password': password,
  };
  try {
    const { truststore } = tlsContext({
      value: (name) => (values[name] ?? commonTlsSettings[name].default) as never,
      nameOf: (name) => (given === null && name === 'ssl.truststore.location' ? 'AWS_CA_BUNDLE' : `${S3}.${name}`),
    });
    return truststore!.map(String);
  } catch (error) {
    if (!(error instanceof TlsFault)) throw error;
    if (given !== null) throw new StartRefused(error.what, error.hint);
    // The variable may be meant for another program, and the store may need no private CA.
    warnings.push(`${error.what}, so the broker ignores it; ${error.hint}`);
    return undefined;
  }
}

function proxyChoice(
  configuration: Configuration,
  environment: Environment,
  warnings: string[],
): ProxyChoice | undefined {
  const setting = configuration[PROXY];
  if (setting === 'none') return undefined;
  if (setting !== null && setting !== 'environment') {
    const proxy = parseProxy(PROXY, setting, configuration);
    return () => proxy;
  }
  // As in curl, the name in lower case takes precedence.
  const nameOf = (lower: string) => [lower, lower.toUpperCase()].find((name) => environment[name]?.trim());
  const scheme = configuration[`${S3}.endpoint`]?.startsWith('http:') ? 'http' : 'https';
  const variable = nameOf(`${scheme}_proxy`);
  if (setting === null) {
    if (variable !== undefined)
      warnings.push(
        `${variable} is set, but the broker connects to the object store directly; set ${PROXY} to environment to use the proxy, or to none`,
      );
    return undefined;
  }
  if (variable === undefined)
    warnings.push(
      `${PROXY} is environment, but ${scheme.toUpperCase()}_PROXY is not set, so the broker connects to the object store directly`,
    );
  const [http, https] = [scheme === 'http' ? variable : undefined, nameOf('https_proxy')].map((name) =>
    name === undefined ? undefined : parseProxy(name, environment[name]!.trim(), configuration),
  );
  const exceptions = environment[nameOf('no_proxy') ?? '']?.toLowerCase().match(/[^\s,]+/g) ?? [];
  return (wanted, host, port) =>
    exceptions.some((entry) => isExcepted(entry, host.toLowerCase(), port)) ? undefined : { http, https }[wanted];
}

/** The message never quotes the text, because a variable may contain a password. */
function parseProxy(origin: string, text: string, configuration: Configuration): HttpProxy {
  const url = URL.parse(text.includes('://') ? text : `http://${text}`);
  if (url === null || !/^https?:$/.test(url.protocol) || /@/.test(url.pathname + url.search + url.hash))
    throw new StartRefused(
      `${origin} is not the URL of an HTTP proxy`,
      `write it as http://HOST:PORT, and give credentials in ${S3}.proxy.username and ${S3}.proxy.password`,
    );
  const username = configuration[`${S3}.proxy.username`];
  const credentials =
    username === null
      ? url.username && unescapeUrl(`${url.username}:${url.password}`)
      : `${username}:${configuration[`${S3}.proxy.password`]?.reveal() ?? ''}`;
  const headers = credentials ? { 'proxy-authorization': `Basic ${Buffer.from(credentials).toString('base64')}` } : {};
  return { url: new URL(url.origin), headers };
}

/** An entry of `NO_PROXY` is `*`, a domain with its subdomains, an address or a CIDR range. A port may follow a host. */
function isExcepted(entry: string, host: string, port: number): boolean {
  const [, network = '', bits] = /^(.+)\/(\d+)$/.exec(entry) ?? [];
  if (isIP(network) !== 0) {
    const family = isIP(network) === 4 ? 'ipv4' : 'ipv6';
    if (Number(bits) > (family === 'ipv4' ? 32 : 128)) return false;
    const range = new BlockList();
    range.addSubnet(network, Number(bits), family);
    return range.check(host, family);
  }
  const [, name = entry, onlyPort = port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(entry) ?? [];
  const domain = name.replace(/^\*?\.|[[\]]/g, '');
  return Number(onlyPort) === port && (domain === '*' || host === domain || host.endsWith(`.${domain}`));
}
