// Names in the paths of the HTTP API. Browsers and proxies decode `%2F`, merge slashes and resolve `..`, which can turn
// one name into another. So a name may be written as `~/~` and its UTF-8 in base64url, which they leave alone. That form
// cannot be mistaken for a percent-encoded name, because its first segment would be an empty one.

/** `topics/figures` is a route of its own. */
const PLAIN = /^(?!figures$)[\w.-]*(?<!\.)$/;
const ENCODED = /(?<=^|\/)(?:~|%7e)\/(?:~|%7e)([\w-]+)(?=\/|$)/gi;

/** Encodes a name for a path. */
export function named(name: string): string {
  if (PLAIN.test(name)) return name;
  const bytes = Array.from(new TextEncoder().encode(name), (byte) => String.fromCharCode(byte)).join('');
  return `~/~${btoa(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}`;
}

/** Splits a path into percent-encoded segments, of which each name has one. */
export function segmentsOf(path: string): string[] {
  return path
    .replace(ENCODED, (whole, text: string) => (text.length % 4 === 1 ? whole : percentEncoded(text)))
    .split('/');
}

function percentEncoded(base64url: string): string {
  const bytes = atob(base64url.replaceAll('-', '+').replaceAll('_', '/'));
  return `~${Array.from(bytes, (byte) => `%${byte.charCodeAt(0).toString(16).padStart(2, '0')}`).join('')}`;
}
