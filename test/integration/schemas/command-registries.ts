// The registries that the tests of `moldau schemas` use.
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { RegistryClient, type RegistryError, subjectPath } from '@moldau/schemas/internal';
import { startCluster } from '@moldau/testing';
import { onTestFinished } from 'vitest';

export type TestRegistry = Awaited<ReturnType<typeof startRegistry>>;

export async function startRegistry(settings = {}, login = {}) {
  const cluster = await startCluster({
    brokers: 1,
    schemaRegistry: true,
    settings: { 'transaction.state.log.num.partitions': 1, ...settings },
  });
  const url = cluster.schemaRegistryUrl;
  const client = new RegistryClient({ url, ...login });
  return {
    cluster,
    url,
    send: client.request.bind(client),
    get: (path: string) => client.request('GET', path),
    all: () => client.request<object[]>('GET', '/schemas?deleted=true'),
    register: (subject: string, body: object) =>
      client.request<{ id: number }>('POST', `${subjectPath(subject)}/versions`, body),
    [Symbol.asyncDispose]: () => cluster[Symbol.asyncDispose](),
  };
}

export function record(name: string, fields: object[] = []): { schema: string } {
  return { schema: JSON.stringify({ type: 'record', name, fields }) };
}

export function scratchDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-schemas-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return directory;
}

export interface Exchange {
  readonly method: string;
  readonly path: string;
  /** Sends the request to the real registry. */
  forward(path?: string): Promise<unknown>;
}

/** Serves a real registry through `handle`, which may change a response or throw a `status` and a `body`, until the test ends. */
export async function intercept({ send }: TestRegistry, handle: (exchange: Exchange) => unknown): Promise<string> {
  const server = createServer(async (request, response) => {
    const { method = '', url: path = '' } = request;
    try {
      const body = await text(request);
      const forward = (to = path) => send(method, to, body === '' ? undefined : JSON.parse(body));
      response.end(JSON.stringify(await handle({ method, path, forward })));
    } catch (error) {
      const { status = 500, errorCode = status, detail = 'intercepted' } = error as RegistryError;
      const { body = { error_code: errorCode, message: detail } } = error as { body?: object };
      response.writeHead(status).end(JSON.stringify(body));
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Like an older registry of another vendor: short pages, none of Moldau's routes, and responses without these fields. */
export function asOtherVendor(registry: TestRegistry, missingFields: readonly string[]): Promise<string> {
  return intercept(registry, async ({ path, forward }) => {
    if (path.startsWith('/moldau/')) throw { status: 404 };
    return JSON.parse(JSON.stringify(await forward(path.replace('limit=1000', 'limit=2'))), (name, value) => {
      if (name === 'schema') return JSON.stringify(JSON.parse(value), null, 1);
      return missingFields.includes(name) ? undefined : value;
    });
  });
}
