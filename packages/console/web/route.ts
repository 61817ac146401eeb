import { signal } from '@preact/signals';

/** The current view, parsed from a URL fragment such as `#/topics/web/records?partition=2`. */
export interface Route {
  readonly path: readonly string[];
  readonly query: URLSearchParams;
}

export interface PageProps {
  readonly route: Route;
}

/** Undefined, null and empty values are omitted. */
export type Query = Readonly<Record<string, string | number | null | undefined>>;

type Path = readonly (string | number)[];

export const route = signal(routeOf(location.hash));

addEventListener('hashchange', () => {
  route.value = routeOf(location.hash);
});

export function href(path: Path, query: Query = {}): string {
  return `#/${address(path, query)}`;
}

/** Encodes a path and query, for a view or for the API. A segment may be any text. */
export function address(path: Path, query: Query = {}): string {
  const pairs = Object.entries(query).flatMap(([name, value]) =>
    (value ?? '') === '' ? [] : `${encoded(name)}=${encoded(value!)}`,
  );
  return path.map(encoded).join('/') + (pairs.length === 0 ? '' : `?${pairs.join('&')}`);
}

export function go(path: Path, query?: Query): void {
  location.hash = href(path, query);
}

/** Returns the link to the current view with changed query values. */
export function hrefWith(changes: Query): string {
  const { path, query } = route.peek();
  return href(path, { ...Object.fromEntries(query), ...changes });
}

/** Changes the current view's query without adding a history entry. */
export function setQuery(changes: Query): void {
  replaceView(hrefWith(changes));
}

export function replaceView(fragment: string): void {
  history.replaceState(null, '', fragment);
  route.value = routeOf(fragment);
}

function routeOf(fragment: string): Route {
  const [, path = '', query = ''] = /^#?\/?([^?]*)\??(.*)$/s.exec(fragment) ?? [];
  const segments = path.split('/').filter(Boolean).map(decoded);
  if (segments[0] === 'nodes') segments[0] = 'brokers'; // one page has both addresses
  return { path: segments, query: new URLSearchParams(query) };
}

function encoded(part: string | number): string {
  return encodeURIComponent(String(part).toWellFormed()).replaceAll('%3A', ':').replaceAll('%2C', ',');
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part; // a literal percent sign
  }
}
