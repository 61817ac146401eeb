// The AWS SDK ignores Node's global agents, and Node's own support for proxies cannot take a CA for the proxy.
import { once } from 'node:events';
import { type ClientRequest, Agent as HttpAgent, type IncomingMessage, request } from 'node:http';
import { Agent as HttpsAgent, type RequestOptions } from 'node:https';
import { connect, isIP, isIPv6, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { connect as connectTls } from 'node:tls';
import type { HttpProxy, S3Route } from './s3-route.ts';

/** The broker has not got past the proxy. `status` is the proxy's response to CONNECT, if it has sent one. */
export class ProxyFailure extends Error {
  readonly proxy: URL;
  readonly status: number | undefined;

  constructor(proxy: URL, cause: Error, status?: number) {
    super(cause.message, { cause });
    this.proxy = proxy;
    this.status = status;
  }
}

export interface AgentOptions extends S3Route {
  /** Limits the wait for a proxy, which goes on after its request is aborted. */
  readonly timeoutMs: number;
  /** Ends all such waits. */
  readonly closed: AbortSignal;
}

type Connected = (error: Error | null, socket: Duplex) => void;

/** The defaults of the AWS SDK. */
const POOL = { keepAlive: true, maxSockets: 50 };

/** Sends `https:` requests through a tunnel, so that the proxy sees only the host and the port. */
export class TunnelAgent extends HttpsAgent {
  readonly #route: AgentOptions;

  constructor(route: AgentOptions) {
    super({ ...POOL, ...(route.secureContext && { secureContext: route.secureContext }) });
    this.#route = route;
  }

  override createConnection(options: RequestOptions, done: Connected): Duplex | null | undefined {
    const proxy = this.#route.proxyFor?.('https', options.host!, Number(options.port));
    if (proxy === undefined) return super.createConnection(options);
    connectToProxy(proxy, this.#route, authority(options))
      .then((socket) => super.createConnection({ ...options, socket } as RequestOptions)!)
      .then((socket) => done(null, socket), done as (error: Error) => void);
    return undefined;
  }
}

/** Gives `http:` requests to the proxy as they are, because most proxies open tunnels only to the ports of TLS. */
export class ForwardAgent extends HttpAgent {
  readonly #route: AgentOptions;

  constructor(route: AgentOptions) {
    super(POOL);
    this.#route = route;
  }

  /** Node calls this for each request, before it writes the header. */
  addRequest(outgoing: ClientRequest, options: RequestOptions): void {
    const proxy = this.#proxyFor(options);
    if (proxy !== undefined) {
      outgoing.path = `http://${outgoing.getHeader('host')}${outgoing.path}`;
      outgoing.setHeaders(new Map(Object.entries(proxy.headers)));
    }
    (HttpAgent.prototype as ForwardAgent).addRequest.call(this, outgoing, options);
  }

  override createConnection(options: RequestOptions, done: Connected): Duplex | null | undefined {
    const proxy = this.#proxyFor(options);
    if (proxy === undefined) return super.createConnection(options);
    connectToProxy(proxy, this.#route).then((socket) => done(null, socket), done as (error: Error) => void);
    return undefined;
  }

  #proxyFor({ host, port }: RequestOptions): HttpProxy | undefined {
    return this.#route.proxyFor?.('http', host!, Number(port));
  }
}

function authority({ host, port }: RequestOptions): string {
  return `${isIPv6(host!) ? `[${host}]` : host}:${port}`;
}

/** Also opens a tunnel if there is a `target`. Rejects with a ProxyFailure. */
async function connectToProxy({ url, headers }: HttpProxy, route: AgentOptions, target?: string): Promise<Socket> {
  const { secureContext, timeoutMs, closed } = route;
  const signal = AbortSignal.any([closed, AbortSignal.timeout(timeoutMs)]);
  const isSecure = url.protocol === 'https:';
  const host = url.hostname.replace(/^\[|\]$/g, '');
  const port = Number(url.port || (isSecure ? 443 : 80));
  const socket = isSecure
    ? connectTls({ host, port, ...(isIP(host) === 0 && { servername: host }), ...(secureContext && { secureContext }) })
    : connect({ host, port });
  let status: number | undefined;
  try {
    await once(socket.setNoDelay(), isSecure ? 'secureConnect' : 'connect', { signal });
    if (target === undefined) return socket;
    const tunnel = request({
      method: 'CONNECT',
      path: target,
      headers: { ...headers, host: target, connection: 'keep-alive' },
      createConnection: () => socket,
    }).on('error', () => {});
    const [response] = (await once(tunnel.end(), 'connect', { signal })) as [IncomingMessage];
    status = response.statusCode!;
    if (status >= 300) throw new Error(`it rejects a tunnel to ${target} with HTTP ${status}`);
    return socket;
  } catch (error) {
    socket.destroy();
    const cause = signal.aborted ? new Error(`no response within ${timeoutMs} ms`) : (error as Error);
    throw new ProxyFailure(url, cause, status);
  }
}
