import { isLoopback } from '@moldau/core';
import { formatByteSize, HttpError } from '@moldau/operations';

/** What is known of a request before its body is read. Headers have small letters. */
export interface Guarded {
  readonly method: string;
  /** With its query. */
  readonly url: string;
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
}

/** Of every answer. None ever has a header of CORS. */
export const SAFETY_HEADERS: Readonly<Record<string, string>> = {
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
 * Keeps the pages of others from using a visitor's browser against the cluster. `hosts`: the names by which the console may be
 * called. Undefined: the request may go on.
 */
export function guard(request: Guarded, hosts: readonly string[], bytesMax = BODY_BYTES_MAX): HttpError | undefined {
  const { name } = calledAs(request);
  if (name !== 'localhost' && !IP_ADDRESS.test(name) && !hosts.some((host) => host.toLowerCase() === name)) {
    const what = `the console does not answer to the name '${name}'`;
    const remedy = 'call it by its IP address, or add the name to console.hosts';
    return new HttpError(421, 'UNKNOWN_HOST', what, 'anybody can make a name point here', remedy);
  }
  const site = headerOf(request, 'sec-fetch-site');
  const isForeign = request.url.startsWith('/api/') && (site === 'cross-site' || site === 'same-site');
  const isSafe = request.method === 'GET' || request.method === 'HEAD';
  if (isForeign || (!isSafe && hasForeignOrigin(request))) {
    const remedy = 'use the console itself; a proxy has to keep Host, or to set X-Forwarded-Host';
    return new HttpError(403, 'FOREIGN_ORIGIN', 'the request comes from another site', '', remedy);
  }
  const bytes = Number(headerOf(request, 'content-length') ?? 0);
  const type = headerOf(request, 'content-type');
  const hasBody = bytes > 0 || headerOf(request, 'transfer-encoding') !== undefined || type !== undefined;
  if (!isSafe && hasBody && !JSON_TYPES.test(type ?? '')) {
    const remedy = 'send Content-Type: application/json, or application/x-ndjson';
    return new HttpError(403, 'NOT_JSON', 'the body is not declared as JSON', 'forms of other sites look so', remedy);
  }
  return bytes > bytesMax ? tooLarge(bytesMax) : undefined;
}

export function tooLarge(bytesMax: number): HttpError {
  const what = `the request is larger than ${formatByteSize(bytesMax)}`;
  const remedy = 'send less at once; for records message.max.bytes is the limit';
  return new HttpError(413, 'TOO_LARGE', what, 'nothing of it was done', remedy);
}

/** The visitor sits at this machine, and no proxy says otherwise. */
export function isLocal(request: Guarded, remoteAddress: string): boolean {
  return (
    isLoopback(remoteAddress) &&
    LOOPBACK_NAME.test(calledAs(request).name) &&
    !Object.keys(request.headers).some((name) => OF_PROXIES.test(name))
  );
}

/** What `Host` says; empty where it says nothing that could be one. */
export function calledAs(request: Guarded): { readonly name: string; readonly port: string } {
  const [, name = '', port = ''] = HOST.exec(headerOf(request, 'host')?.toLowerCase() ?? '') ?? [];
  return { name, port };
}

export function headerOf({ headers }: Guarded, name: string): string | undefined {
  return headers[name]?.toString();
}

/** A page cannot set X-Forwarded-Host on a request to another site without leave by CORS. */
function hasForeignOrigin(request: Guarded): boolean {
  const origin = headerOf(request, 'origin')?.toLowerCase();
  if (origin === undefined) return false;
  const own = [headerOf(request, 'host'), headerOf(request, 'x-forwarded-host')].filter((host) => host !== undefined);
  return !own.some((host) => ['http', 'https'].some((scheme) => origin === `${scheme}://${host.toLowerCase()}`));
}
