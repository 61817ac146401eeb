import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { serveConsoleFile } from './console-files.ts';

const home = mkdtempSync(join(tmpdir(), 'moldau-files-'));
const folder = join(home, 'dist');
const server = createServer(async (received, response) => {
  if (!(await serveConsoleFile(received, response, { 'x-given': 'yes' }, pathToFileURL(`${folder}/`))))
    response.writeHead(404).end();
});

beforeAll(async () => {
  mkdirSync(folder);
  for (const name of [
    'main-AAAA1111.js',
    'main-AAAA1111.js.br',
    'main-AAAA1111.js.gz',
    'inputs.json',
    '../other-AAAA1111.js',
  ])
    writeFileSync(join(folder, name), name);
  await once(server.listen(0, '127.0.0.1'), 'listening');
});

afterAll(() => {
  server.close();
  rmSync(home, { recursive: true });
});

async function get(path: string, encodings = '') {
  const { port } = server.address() as AddressInfo;
  const outgoing = request({
    host: '127.0.0.1',
    port,
    path,
    agent: false,
    headers: { 'accept-encoding': encodings },
  }).end();
  const [incoming] = (await once(outgoing, 'response')) as [IncomingMessage];
  return { status: incoming.statusCode, ...incoming.headers, body: await text(incoming) };
}

test('a hashed file is served with the best accepted compression, and cached for a year', async () => {
  const path = '/main-AAAA1111.js';
  expect(await get(path, 'gzip, br')).toMatchObject({
    body: 'main-AAAA1111.js.br',
    'content-encoding': 'br',
    'cache-control': 'max-age=31536000, immutable',
    'x-given': 'yes',
  });
  expect(await get(path, 'gzip, br;q=0')).toMatchObject({ body: 'main-AAAA1111.js.gz', 'content-encoding': 'gzip' });
  expect(await get(path)).not.toHaveProperty('content-encoding');
});

test('a node without the page names the command that builds it; the page itself is never cached', async () => {
  expect(await get('/')).toMatchObject({ status: 503, body: expect.stringContaining('scripts/bundle.ts') });
  writeFileSync(join(folder, 'index.html'), 'page');
  expect(await get('/?a=b')).toMatchObject({ status: 200, body: 'page', 'cache-control': 'no-store' });
});

test.each([
  '/inputs.json',
  '/../other-AAAA1111.js',
  '/%2e%2e/other-AAAA1111.js',
  '/main-BBBB2222.js',
  `/${'a'.repeat(999)}-AAAA1111.js`,
])('%#: nothing else is served', async (path) => expect(await get(path)).toMatchObject({ status: 404 }));
