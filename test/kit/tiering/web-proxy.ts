import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, request, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { type AddressInfo, connect } from 'node:net';
import { type Duplex, pipeline } from 'node:stream';
import type { Issued } from '../certificates.ts';

export interface WebProxyOptions {
  /** Every request goes to this server on loopback, whichever host it names. */
  readonly upstream: string;
  /** The required credentials, as `user:password`. */
  readonly credentials?: string;
  /** With a certificate, the proxy itself uses TLS. */
  readonly certificate?: Issued;
}

/** An HTTP proxy on loopback that forwards requests and opens tunnels. */
export class WebProxy implements AsyncDisposable {
  /** The method and the target of each request. */
  readonly seen: string[] = [];
  /** The status for all requests, or `silence` for no response. */
  rejection: number | 'silence' | undefined;
  /** Like Tinyproxy, the proxy may serve only one request on a connection, without announcing that. */
  servesOnce = false;
  readonly sockets = new Set<Duplex>();
  readonly #used = new WeakSet<Duplex>();
  readonly #options: WebProxyOptions;
  readonly #upstream: { readonly host: string; readonly port: number };
  readonly #server: Server;

  private constructor(options: WebProxyOptions) {
    this.#options = options;
    this.#upstream = { host: '127.0.0.1', port: Number(new URL(options.upstream).port) };
    const pem = options.certificate && readFileSync(options.certificate.keystore);
    this.#server = pem ? createTlsServer({ key: pem, cert: pem }) : createServer();
    this.#server.on('request', (incoming, response) => this.#forward(incoming, response));
    this.#server.on('connect', (incoming, socket) => this.#tunnel(incoming, socket));
    this.#server.on('connection', (socket) => this.sockets.add(socket.on('close', () => this.sockets.delete(socket))));
  }

  static async start(options: WebProxyOptions): Promise<WebProxy> {
    const proxy = new WebProxy(options);
    await once(proxy.#server.listen(0, '127.0.0.1'), 'listening');
    return proxy;
  }

  get url(): string {
    return `${this.#options.certificate ? 'https' : 'http'}://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#server.close();
    for (const socket of this.sockets) socket.destroy();
    await once(this.#server, 'close');
  }

  #rejectionOf({ method, url, headers }: IncomingMessage): WebProxy['rejection'] {
    this.seen.push(`${method} ${url}`);
    const { credentials } = this.#options;
    const expected = credentials && `Basic ${Buffer.from(credentials).toString('base64')}`;
    return headers['proxy-authorization'] === expected ? this.rejection : 407;
  }

  #forward(incoming: IncomingMessage, response: ServerResponse): void {
    if (this.servesOnce && this.#used.has(incoming.socket)) return void incoming.socket.destroy();
    this.#used.add(incoming.socket);
    const rejection = this.#rejectionOf(incoming);
    if (typeof rejection === 'number') response.writeHead(rejection).end('<html><body>Denied<br></body></html>');
    if (rejection !== undefined) return;
    const { method, headers } = incoming;
    const { pathname, search } = new URL(incoming.url!);
    const outgoing = request({ ...this.#upstream, method, headers, path: pathname + search, agent: false }, (reply) =>
      pipeline(reply, response.writeHead(reply.statusCode!, { ...reply.headers, connection: 'keep-alive' }), () => {}),
    );
    incoming.pipe(outgoing).on('error', () => response.destroy());
  }

  #tunnel(incoming: IncomingMessage, socket: Duplex): void {
    const rejection = this.#rejectionOf(incoming);
    socket.on('error', () => {});
    if (rejection === undefined) {
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      pipeline(socket, connect(this.#upstream), socket, () => {});
      return;
    }
    if (rejection !== 'silence') socket.write(`HTTP/1.1 ${rejection} Denied\r\n\r\n`);
    socket.resume().on('end', () => socket.end());
  }
}
