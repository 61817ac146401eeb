import { isLoopback } from '@moldau/core';
import { formatByteSize, HttpError } from '@moldau/operations';

/** The part of a request that is known before its body is read. Header names are lowercase. */
export interface RequestHead {
  readonly method: string;
  /** The path and query. */
  readonly url: string;
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
}

/** Sent with every response. No response ever has a CORS header. */
export const SECURITY_HEADERS: Readonly<Record<string, string>> = {
  'content-security-policy':
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'",
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'same-origin',
};

export const BODY_BYTES_MAX = 1024 * 1024;

const HOST = /^(\[[\da-f:.]+\]|[\w.-]+)(?::(\d{1,5}))?$/;
const IP_ADDRESS = /^(?:\d{1,3}(?:\.\d{1,3}){3}|\[.*\])$/;
const LOOPBACK_NAME = /^(?:localhost|127(?:\.\d{1,3}){3}|\[::1\])$/;
const OF_PROXIES = /^(?:forwarded|x-forwarded-.*|x-real-ip|via)$/;
const JSON_TYPES = /^application\/(?:json|x-ndjson|ndjson)\s*(?:;|$)/i;

/**
 * Stops other sites from using a user's browser against the cluster (CSRF and DNS rebinding), and limits the body size.
 * `hosts` lists the allowed host names. Returns the error to respond with, or undefined if the request may proceed.
 */
export function checkRequest(
  request: RequestHead,
  hosts: readonly string[],
  bytesMax = BODY_BYTES_MAX,
): HttpError | undefined {
  if (!hasKnownHost(request, hosts)) {
    const what = `the console does not accept the host name '${parseHost(request).name}'`;
    const remedy = 'use the IP address, or add the name to console.hosts';
    return new HttpError(421, 'UNKNOWN_HOST', what, 'unknown names are rejected to prevent DNS rebinding', remedy);
  }
  if (isCrossSite(request, request.url.startsWith('/api/'))) {
    const remedy = 'use the console itself; a proxy has to keep Host, or to set X-Forwarded-Host';
    return new HttpError(403, 'FOREIGN_ORIGIN', 'the request comes from another site', '', remedy);
  }
  const bytes = Number(headerOf(request, 'content-length') ?? 0);
  const type = headerOf(request, 'content-type');
  const hasBody = bytes > 0 || headerOf(request, 'transfer-encoding') !== undefined || type !== undefined;
  if (!isSafe(request) && hasBody && !JSON_TYPES.test(type ?? '')) {
    const remedy = 'send Content-Type: application/json, or application/x-ndjson';
    return new HttpError(
      403,
      'NOT_JSON',
      'the body is not declared as JSON',
      'other content types are rejected to prevent CSRF',
      remedy,
    );
  }
  return bytes > bytesMax ? tooLarge(bytesMax) : undefined;
}

/** Whether the Host header has localhost, an IP address, or one of `hosts`. */
export function hasKnownHost(request: RequestHead, hosts: readonly string[]): boolean {
  const { name } = parseHost(request);
  return name === 'localhost' || IP_ADDRESS.test(name) || hosts.some((host) => host.toLowerCase() === name);
}

/** Whether a page of another site sent the request. Such a page may link to anything but an API. */
export function isCrossSite(request: RequestHead, isApi: boolean): boolean {
  const site = headerOf(request, 'sec-fetch-site');
  return (isApi && (site === 'cross-site' || site === 'same-site')) || (!isSafe(request) && hasForeignOrigin(request));
}

function isSafe({ method }: RequestHead): boolean {
  return method === 'GET' || method === 'HEAD';
}

export function tooLarge(bytesMax: number): HttpError {
  const what = `the request is larger than ${formatByteSize(bytesMax)}`;
  const remedy = 'send less at once; for records message.max.bytes is the limit';
  return new HttpError(413, 'TOO_LARGE', what, 'nothing was changed', remedy);
}

/** Whether the client is on this machine and the request did not pass through a proxy. */
export function isLocal(request: RequestHead, remoteAddress: string): boolean {
  return (
    isLoopback(remoteAddress) &&
    LOOPBACK_NAME.test(parseHost(request).name) &&
    !Object.keys(request.headers).some((name) => OF_PROXIES.test(name))
  );
}

/** Parses the Host header. Both parts are empty if it is invalid. */
export function parseHost(request: RequestHead): { readonly name: string; readonly port: string } {
  const [, name = '', port = ''] = HOST.exec(headerOf(request, 'host')?.toLowerCase() ?? '') ?? [];
  return { name, port };
}

export function headerOf({ headers }: RequestHead, name: string): string | undefined {
  return headers[name]?.toString();
}

/**
 * X-Forwarded-Host can be trusted here, because a page cannot set it on a cross-site request without CORS permission.
 */
function hasForeignOrigin(request: RequestHead): boolean {
  const origin = headerOf(request, 'origin')?.toLowerCase();
  if (origin === undefined) return false;
  const own = [headerOf(request, 'host'), headerOf(request, 'x-forwarded-host')].filter((host) => host !== undefined);
  return !own.some((host) => ['http', 'https'].some((scheme) => origin === `${scheme}://${host.toLowerCase()}`));
}
