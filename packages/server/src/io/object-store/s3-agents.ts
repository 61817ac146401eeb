// The AWS SDK ignores Node's global agents, and Node's own support for proxies cannot take a CA for the proxy.
import { addAbortListener, once, setMaxListeners } from 'node:events';
import { type ClientRequest, Agent as HttpAgent } from 'node:http';
import { Agent as HttpsAgent, type AgentOptions as PoolOptions } from 'node:https';
import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { Agent, type AgentConnectOpts } from 'agent-base';
import { HttpProxyAgent } from 'http-proxy-agent';
import { HttpsProxyAgent } from 'https-proxy-agent';
import type { S3Route } from './s3-route.ts';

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
  /** The deadline of a whole request. */
  readonly timeoutMs: number;
  /** Ends all waits for a proxy, which go on after their requests are aborted. */
  readonly closed: AbortSignal;
}

const PROXY_WAIT_MAX_MS = 10_000;

export function s3Agents(route: AgentOptions): { readonly httpAgent: HttpAgent; readonly httpsAgent: HttpAgent } {
  // The defaults of the AWS SDK.
  const pool = { keepAlive: true, maxSockets: 50, secureContext: route.secureContext };
  if (route.proxyFor === undefined) return { httpAgent: new HttpAgent(pool), httpsAgent: new HttpsAgent(pool) };
  // Each request that waits for the proxy has a listener.
  setMaxListeners(0, route.closed);
  return {
    // A forwarded request is rewritten when its connection opens, so it must not queue for the connection of another.
    httpAgent: new RoutingAgent('http:', route, { keepAlive: true }),
    httpsAgent: new RoutingAgent('https:', route, pool),
  };
}

/** Sends `https:` requests through a tunnel, and has the proxy forward the others. A proxy's failure is a ProxyFailure. */
class RoutingAgent extends Agent {
  readonly #route: AgentOptions;

  constructor(protocol: string, route: AgentOptions, pool: PoolOptions) {
    super(pool);
    this.protocol = protocol;
    this.#route = route;
  }

  /** The SDK names no protocol, and the base class would guess it from the call stack, which is wrong for a queued request. */
  override isSecureEndpoint(): boolean {
    return this.protocol === 'https:';
  }

  override async connect(request: ClientRequest, options: AgentConnectOpts): Promise<Socket> {
    const { proxyFor, secureContext, timeoutMs, closed } = this.#route;
    const proxy = proxyFor!(options.secureEndpoint ? 'https' : 'http', options.host!, options.port);
    if (proxy === undefined) return options.secureEndpoint ? connectTls(options) : connect(options);
    // Tinyproxy closes the connection after each forwarded request, without announcing that.
    if (!options.secureEndpoint) request.shouldKeepAlive = false;
    // This wait must end before the request's deadline, whose message cannot name the proxy.
    const waitMs = Math.min(PROXY_WAIT_MAX_MS, Math.ceil(timeoutMs / 2));
    const late = new AbortController();
    const giveUp = () => late.abort();
    const timer = setTimeout(giveUp, waitMs);
    // A socket never removes its listener, so a signal that depends on `closed` would keep every socket in memory.
    const closing = addAbortListener(closed, giveUp);
    const toProxy = { headers: proxy.headers, secureContext, signal: late.signal };
    const agent: Agent = new (options.secureEndpoint ? HttpsProxyAgent : HttpProxyAgent)(proxy.url, toProxy);
    let status: number | undefined;
    agent.once('proxyConnect', ({ statusCode }) => (status = statusCode));
    try {
      const socket = (await agent.connect(request, options)) as Socket;
      if (!options.secureEndpoint && proxy.url.protocol === 'https:') await once(socket, 'secureConnect');
      if (status === undefined || status === 200) return socket;
      throw new Error(`it rejects a tunnel to ${options.host}:${options.port} with HTTP ${status}`);
    } catch (error) {
      const cause =
        late.signal.aborted && !closed.aborted ? new Error(`no response within ${waitMs} ms`) : (error as Error);
      throw new ProxyFailure(proxy.url, cause, status);
    } finally {
      clearTimeout(timer);
      closing[Symbol.dispose]();
    }
  }
}
