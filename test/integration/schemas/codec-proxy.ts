import { once } from 'node:events';
import { createServer, type RequestListener, request } from 'node:http';
import { createServer as createSecureServer, type ServerOptions } from 'node:https';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';

export interface RegistryProxy {
  url: string;
  /** While it is set, the proxy responds with this status, or never. */
  fault: number | 'silence' | undefined;
  readonly requests: { readonly path: string; readonly authorization: string | undefined }[];
}

/** Forwards requests to a real registry, without their credentials, until the test ends. */
export async function startProxy(target: string, tls?: ServerOptions): Promise<RegistryProxy> {
  const proxy: RegistryProxy = { url: '', fault: undefined, requests: [] };
  const forward: RequestListener = (incoming, outgoing) => {
    const { authorization, host, ...headers } = incoming.headers;
    proxy.requests.push({ path: incoming.url!, authorization });
    if (typeof proxy.fault === 'number') outgoing.writeHead(proxy.fault).end('<html>');
    if (proxy.fault !== undefined) return;
    const onward = request(target, { path: incoming.url, method: incoming.method, headers });
    onward.on('response', (response) => response.pipe(outgoing.writeHead(response.statusCode!)));
    incoming.pipe(onward.on('error', () => outgoing.destroy()));
  };
  const server = tls ? createSecureServer(tls, forward) : createServer(forward);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  proxy.url = `${tls ? 'https' : 'http'}://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return proxy;
}
