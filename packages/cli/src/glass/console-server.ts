import { createServer, type IncomingHttpHeaders, type IncomingMessage, type ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { pipeline } from 'node:stream';
import { text } from 'node:stream/consumers';
import { checkRequest, parseHost, SECURITY_HEADERS, tooLarge } from '@moldau/console';
import { HttpError, type Session, toHttpError } from '@moldau/operations';
import { type SecurityStage, securityStage } from '../cluster/security-files.ts';
import { ClusterFaults } from './cluster-faults.ts';
import { FaultAuthorizer, type FetchSession, mayCauseFaults } from './fault-authorizer.ts';
import { readFault } from './read-fault.ts';
import { type ProxyRequest, ServingNode } from './serving-node.ts';
import { SharedLogins } from './shared-logins.ts';

const FAULTS = '/api/v1/faults';
const SESSION = '/api/v1/session';
const FAULT_BYTES_MAX = 1024;
const LOGIN_BYTES_MAX = 64 * 1024;
const SESSION_MS = 5000;
/** Hop-by-hop headers, which a proxy must not forward. */
const HOP_BY_HOP = /^(?:connection|keep-alive|expect|upgrade|te|proxy-connection)$/;

/**
 * The console server of `moldau up`. It proxies each request to a node with Host and Origin unchanged, so that the
 * node's CSRF check and authentication apply. Only `api/v1/faults` is handled here.
 */
export class ConsoleServer {
  readonly #directory: string;
  readonly #faults: ClusterFaults;
  readonly #node: ServingNode;
  readonly #logins = new SharedLogins();
  /** Each authorizer caches permissions. One per stage keeps those from before `moldau secure` from being reused. */
  readonly #authorizers = new Map<SecurityStage, FaultAuthorizer>();
  readonly #http = createServer((request, response) => {
    this.#handle(request, response).catch((error) => sendError(request, response, error));
  });

  constructor(directory: string) {
    this.#directory = directory;
    this.#faults = new ClusterFaults(directory);
    this.#node = new ServingNode(directory, () => this.#faults.cuts, this.#logins);
  }

  accept(socket: Socket): void {
    this.#http.emit('connection', socket);
    socket.resume();
  }

  close(): void {
    this.#faults.close();
  }

  async #handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method = '', url = '' } = request;
    const path = url.replace(/\?.*/s, '');
    if (path === FAULTS) return await this.#handleFaults(request, response);
    const closed = new AbortController();
    response.on('close', () => closed.abort());
    const headers = { ...endToEndHeaders(request.headers), ...(path === SESSION && { 'accept-encoding': 'identity' }) };
    const proxied = { method, path: url, headers, signal: closed.signal };
    if (path === SESSION && method === 'POST') return await this.#logIn(request, response, proxied);
    const hasBody = !['GET', 'HEAD'].includes(method);
    if (!hasBody) for (const name of ['content-length', 'transfer-encoding'] as const) delete headers[name];
    const upstream = await this.#node.forward({ ...proxied, ...(hasBody && { body: request }) });
    if (upstream === undefined) throw this.#node.noNode();
    const isOfSession = path === SESSION && upstream.statusCode! < 300;
    if (isOfSession && method === 'GET')
      return sendSession(response, upstream.headers, JSON.parse(await text(upstream)));
    if (isOfSession && method === 'DELETE') this.#logins.close(headers.cookie);
    relay(upstream, response);
  }

  /** Logs in at one node, and only on success at the others, so that a wrong password counts as a single attempt. */
  async #logIn(request: IncomingMessage, response: ServerResponse, proxied: ProxyRequest): Promise<void> {
    const body = await bodyOf(request, LOGIN_BYTES_MAX);
    const upstream = await this.#node.forward({ ...proxied, body });
    if (upstream === undefined) throw this.#node.noNode();
    if (upstream.statusCode !== 200) return relay(upstream, response);
    const session: Session = JSON.parse(await text(upstream));
    const own = upstream.headers['set-cookie']?.[0];
    if (session.access !== 'login' || own === undefined) return sendSession(response, upstream.headers, session);
    const lines = new Map([[session.node, own]]);
    const others = await this.#node.forwardToOthers(session.node, {
      ...proxied,
      body,
      signal: AbortSignal.timeout(SESSION_MS),
    });
    for (const [id, other] of others)
      for (const line of other.resume().headers['set-cookie'] ?? []) lines.set(id, line);
    this.#logins.close(request.headers.cookie);
    const line = this.#logins.open(lines);
    // Some browsers discard a Secure cookie that is set over plain HTTP, even on loopback.
    const cookie = request.headers.origin?.startsWith('https:') ? line : line.replace('; Secure', '');
    sendSession(response, { ...upstream.headers, 'set-cookie': [cookie] }, session);
  }

  async #handleFaults(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method = '', url = '', headers } = request;
    // Accept any host name here. The node validates it during the permission check below.
    const rejection = checkRequest(
      { method, url, headers },
      [parseHost({ method, url, headers }).name],
      FAULT_BYTES_MAX,
    );
    if (rejection !== undefined) throw rejection;
    const stage = securityStage(this.#directory);
    const authorizer = this.#authorizers.get(stage) ?? new FaultAuthorizer((shown) => this.#fetchSession(shown));
    this.#authorizers.set(stage, authorizer);
    await authorizer.authorize(endToEndHeaders(headers), method === 'GET');
    if (method === 'POST') {
      await this.#faults.cause(readFault(await bodyOf(request, FAULT_BYTES_MAX)));
      this.#node.checkReads();
    } else if (method !== 'GET')
      throw new HttpError(405, 'METHOD_NOT_ALLOWED', 'the route /api/v1/faults accepts only GET and POST');
    send(response, 200, 'application/json', JSON.stringify(this.#faults.state));
  }

  async #fetchSession(headers: IncomingHttpHeaders): ReturnType<FetchSession> {
    const upstream = await this.#node.forward({
      method: 'GET',
      path: SESSION,
      headers,
      signal: AbortSignal.timeout(SESSION_MS),
    });
    const body = upstream && (await text(upstream).catch(() => undefined));
    if (body === undefined) return undefined;
    return { status: upstream!.statusCode!, body: body.startsWith('{') ? JSON.parse(body) : {} };
  }
}

function endToEndHeaders(headers: IncomingHttpHeaders): IncomingHttpHeaders {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !HOP_BY_HOP.test(name)));
}

function relay(upstream: IncomingMessage, response: ServerResponse): void {
  response.writeHead(upstream.statusCode!, endToEndHeaders(upstream.headers)).flushHeaders();
  pipeline(upstream, response, () => {}); // if the node dies, the response is cut off and the page retries
}

function sendSession(response: ServerResponse, headers: IncomingHttpHeaders, session: Session): void {
  const { 'content-length': _, ...rest } = endToEndHeaders(headers);
  response.writeHead(200, rest).end(JSON.stringify({ ...session, faults: mayCauseFaults(session) }));
}

async function bodyOf(request: IncomingMessage, bytesMax: number): Promise<string> {
  let body = '';
  for await (const piece of request.setEncoding('utf8').iterator({ destroyOnReturn: false })) {
    body += piece;
    if (body.length > bytesMax) throw tooLarge(bytesMax);
  }
  return body;
}

function sendError(request: IncomingMessage, response: ServerResponse, error: unknown): void {
  if (response.headersSent) return void response.destroy();
  const { status, failure, message } =
    toHttpError(error) ??
    new HttpError(500, 'FAILED', 'moldau up failed to handle the request', (error as Error).message);
  if (!request.complete) response.setHeader('connection', 'close');
  if (request.url?.startsWith('/api/')) send(response, status, 'application/json', JSON.stringify({ error: failure }));
  else send(response, status, 'text/plain; charset=utf-8', `${message}\n`);
}

function send(response: ServerResponse, status: number, type: string, body: string): void {
  response.writeHead(status, { ...SECURITY_HEADERS, 'content-type': type, 'cache-control': 'no-store' }).end(body);
}
