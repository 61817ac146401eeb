import { readFile } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { getOrCreate } from '@moldau/core';

/** The directory with the console's web assets, which scripts/bundle-console.ts builds. */
const built = new URL('../../../console/dist/', import.meta.url);

/** Only names of this form are looked up on disk. */
const HASHED_NAME = /^\/([a-z0-9-]+-[A-Z0-9]{8}\.(js|css))$/;

const contentTypes: Readonly<Record<string, string>> = { html: 'text/html', js: 'text/javascript', css: 'text/css' };

/** The best compression comes first. */
const encodings = [
  ['br', '.br'],
  ['gzip', '.gz'],
] as const;

const assets = new Map<string, Promise<Buffer | undefined>>();

const NOT_BUILT = 'The page of the console is not built. Build it: node scripts/bootstrap.js node scripts/bundle.ts\n';

/**
 * Serves the console's page or one of its assets, with `headers`. Returns false for any other request, without
 * responding.
 */
export async function serveConsoleFile(
  request: IncomingMessage,
  response: ServerResponse,
  headers: Readonly<Record<string, string>>,
  folder: URL = built,
): Promise<boolean> {
  const path = (request.url ?? '').replace(/[?#].*/s, '');
  const isPage = path === '/';
  const [, name, kind] = isPage ? ['', 'index.html', 'html'] : (HASHED_NAME.exec(path) ?? []);
  if (name === undefined || !['GET', 'HEAD'].includes(request.method ?? '')) return false;
  const [encoding, suffix = ''] = encodings.find(([encoding]) => accepts(request, encoding)) ?? [];
  const contents = await (isPage ? contentsOf : sharedContentsOf)(new URL(name + suffix, folder));
  if (contents === undefined) {
    if (isPage) response.writeHead(503, { ...headers, 'content-type': 'text/plain' }).end(NOT_BUILT);
    return isPage;
  }
  response.writeHead(200, {
    ...headers,
    'content-type': `${contentTypes[kind!]}; charset=utf-8`,
    'content-length': contents.length,
    'cache-control': isPage ? 'no-store' : 'max-age=31536000, immutable',
    vary: 'accept-encoding',
    ...(encoding && { 'content-encoding': encoding }),
  });
  response.end(contents);
  return true;
}

function accepts({ headers }: IncomingMessage, encoding: string): boolean {
  return (headers['accept-encoding'] ?? '').split(',').some((offer) => {
    const [name, weight = 'q=1'] = offer.split(';').map((part) => part.trim());
    return name === encoding && Number(weight.slice(2)) > 0;
  });
}

/** An asset never changes, so all responses share one copy of it. */
function sharedContentsOf(file: URL): Promise<Buffer | undefined> {
  return getOrCreate(assets, file.href, () => {
    const reading = contentsOf(file);
    const forget = () => assets.delete(file.href);
    reading.then((contents) => contents ?? forget(), forget);
    return reading;
  });
}

async function contentsOf(file: URL): Promise<Buffer | undefined> {
  try {
    return await readFile(file);
  } catch (error) {
    if (['ENOENT', 'ENAMETOOLONG'].includes((error as NodeJS.ErrnoException).code ?? '')) return undefined;
    throw error;
  }
}
