import { createReadStream } from 'node:fs';
import {
  type Configuration,
  decodeText,
  InvalidSecuritySetting,
  type Logger,
  listenerSetting,
  listenerSettingName,
  type Ports,
  type Secret,
} from '@moldau/core';
import { TokenValidator } from '@moldau/security/tokens';

type Get = (url: URL, signal: AbortSignal) => Promise<AsyncIterable<Uint8Array>>;

const KEYS_BYTES_MAX = 1024 * 1024;
const KEYS_TIMEOUT_MS = 10_000;

/** Creates the token validator of a listener. Throws if the settings would accept unverified tokens (W12). */
export async function openTokenValidator(
  configuration: Configuration,
  listener: string,
  tlsOptions: ReadonlyMap<string, Secret>,
  { clock, timers, logger }: Pick<Ports, 'clock' | 'timers'> & { readonly logger: Logger },
): Promise<Pick<TokenValidator, 'validate' | 'close'>> {
  const of = <Name extends keyof Configuration>(name: Name) =>
    listenerSetting(configuration, name, listener, 'OAUTHBEARER');
  const missing = (name: string, hint: string) =>
    new InvalidSecuritySetting(`listener ${listener} enables OAUTHBEARER without sasl.oauthbearer.${name}`, hint);
  const text = of('sasl.oauthbearer.jwks.endpoint.url');
  const issuer = of('sasl.oauthbearer.expected.issuer') ?? undefined;
  const audiences = of('sasl.oauthbearer.expected.audience');
  if (text === null)
    throw missing('jwks.endpoint.url', 'set it to the JWKS endpoint of the issuer; unsigned tokens are never accepted');
  if (issuer === undefined && !of('sasl.oauthbearer.allow.unverified.issuer'))
    throw missing('expected.issuer', 'set it to the iss claim of the tokens');
  if (audiences.length === 0 && !of('sasl.oauthbearer.allow.unverified.audience'))
    throw missing('expected.audience', 'set it to the aud claim of the tokens');
  const name = listenerSettingName(configuration, 'sasl.oauthbearer.jwks.endpoint.url', listener, 'OAUTHBEARER');
  const url = safeUrl(name, text);
  const get = url.protocol === 'https:' && tlsOptions.size > 0 ? await getterWithTls(tlsOptions, listener) : bodyOf;
  const closing = new AbortController();
  const validator = new TokenValidator({
    readKeys: () => readKeys(url, get, closing.signal),
    refreshMs: of('sasl.oauthbearer.jwks.endpoint.refresh.ms'),
    issuer,
    audiences,
    skewSeconds: of('sasl.oauthbearer.clock.skew.seconds'),
    userClaim: of('sasl.oauthbearer.sub.claim.name'),
    rolesClaim: of('sasl.oauthbearer.roles.claim.name') ?? undefined,
    clock,
    timers,
    logger: logger.child({ listener }),
  });
  const close = () => {
    validator.close();
    closing.abort();
  };
  // Wait for the keys only if they are in a file, whose absence is a configuration error. An unreachable issuer must
  // not keep a cluster from starting.
  const reading = validator.refresh();
  const problem = url.protocol === 'file:' ? await reading : undefined;
  if (problem === undefined) return { validate: validator.validate, close };
  close();
  throw new InvalidSecuritySetting(`${name}: ${problem}`, 'set it to the JWKS of the issuer');
}

/** An attacker who could replace the keys in transit could forge tokens, so plain HTTP is allowed only on loopback. */
function safeUrl(name: string, text: string): URL {
  const url = URL.parse(text);
  const isLoopback = /^(?:localhost|127\.\d+\.\d+\.\d+|\[::1\])$/.test(url?.hostname ?? '');
  const isSafe = url?.protocol === 'https:' || url?.protocol === 'file:' || (url?.protocol === 'http:' && isLoopback);
  if (url !== null && isSafe && url.username + url.password === '') return url;
  throw new InvalidSecuritySetting(
    `${name} is not a secure URL for signing keys`,
    'write https://…, file:///… or http://localhost…, without a user name or password',
  );
}

async function readKeys(url: URL, get: Get, closing: AbortSignal): Promise<string> {
  const signal = AbortSignal.any([closing, AbortSignal.timeout(KEYS_TIMEOUT_MS)]);
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  try {
    for await (const chunk of url.protocol === 'file:' ? createReadStream(url, { signal }) : await get(url, signal)) {
      bytes += chunk.length;
      if (bytes > KEYS_BYTES_MAX) throw new Error('the JWKS is larger than 1 MiB');
      chunks.push(chunk);
    }
  } catch (error) {
    const { message, cause } = error as Error;
    throw new Error(`${url.protocol}//${url.host}${url.pathname}: ${cause instanceof Error ? cause.message : message}`);
  }
  return decodeText(Buffer.concat(chunks)).text;
}

async function bodyOf(url: URL, signal: AbortSignal): Promise<AsyncIterable<Uint8Array>> {
  const { status, body } = await fetch(url, { signal, redirect: 'manual', headers: { accept: 'application/json' } });
  if (status === 200 && body !== null) return body;
  await body?.cancel();
  throw new Error(`the JWKS endpoint responds with status ${status}`);
}

async function getterWithTls(options: ReadonlyMap<string, Secret>, listener: string): Promise<Get> {
  const { getWithTls, jwksTls } = await import('./jwks-tls.ts');
  const tls = jwksTls(options, listener);
  return async (url, signal) => {
    const response = await getWithTls(url, tls, signal);
    if (response.statusCode === 200) return response;
    response.destroy();
    throw new Error(`the JWKS endpoint responds with status ${response.statusCode}`);
  };
}
