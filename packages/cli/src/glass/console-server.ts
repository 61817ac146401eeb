import { createServer, type IncomingHttpHeaders, type IncomingMessage, type ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { pipeline } from 'node:stream';
import { text } from 'node:stream/consumers';
import { calledAs, guard, SAFETY_HEADERS, tooLarge } from '@moldau/console';
import { HttpError, type Session, toHttpError } from '@moldau/operations';
import { readCluster } from '../cluster/cluster-file.ts';
import { type SecurityStage, securityStage } from '../cluster/security-files.ts';
import { ClusterFaults } from './cluster-faults.ts';
import { type AskSession, FaultPermits, mayCauseFaults } from './fault-permits.ts';
import { readFault } from './read-fault.ts';
import { type Passed, ServingNode } from './serving-node.ts';
import { SharedLogins } from './shared-logins.ts';

const FAULTS = '/api/v1/faults';
const SESSION = '/api/v1/session';
const FAULT_BYTES_MAX = 1024;
const LOGIN_BYTES_MAX = 64 * 1024;
const SESSION_MS = 5000;
/** Hop-by-hop headers, which a proxy must not forward. */
const OF_HOP = /^(?:connection|keep-alive|expect|upgrade|te|proxy-connection)$/;

/**
 * Proxies each request to a node with its Host and Origin unchanged, so that the node's CSRF check and authentication
 * apply. Only `api/v1/faults` is handled here.
 */
export class ConsoleServer {
  readonly #directory: string;
  readonly #faults: ClusterFaults;
  readonly #node: ServingNode;
  readonly #logins = new SharedLogins();
  /** One cache per security stage, so that a permission from before `moldau secure` is not valid after it. */
  readonly #permits = new Map<SecurityStage, FaultPermits>();
  readonly #http = createServer((request, response) => {
    this.#answer(request, response).catch((error) => refuse(request, response, error));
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

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method = '', url = '' } = request;
    const path = url.replace(/\?.*/s, '');
    if (path === FAULTS) return await this.#answerFaults(request, response);
    const left = new AbortController();
    response.on('close', () => left.abort());
    const headers = { ...passed(request.headers), ...(path === SESSION && { 'accept-encoding': 'identity' }) };
    const asked = { method, path: url, headers, signal: left.signal };
    if (path === SESSION && method === 'POST') return await this.#logIn(request, response, asked);
    const hasBody = !['GET', 'HEAD'].includes(method);
    if (!hasBody) for (const name of ['content-length', 'transfer-encoding'] as const) delete headers[name];
    const answer = await this.#node.ask({ ...asked, ...(hasBody && { body: request }) });
    if (answer === undefined) throw this.#noNode();
    const isOfSession = path === SESSION && answer.statusCode! < 300;
    if (isOfSession && method === 'GET') return tellSession(response, answer.headers, JSON.parse(await text(answer)));
    if (isOfSession && method === 'DELETE') this.#logins.close(headers.cookie);
    pass(answer, response);
  }

  /**
   * Forwards a login to the other nodes only after the serving node has accepted it, so a wrong password is tried once.
   */
  async #logIn(request: IncomingMessage, response: ServerResponse, asked: Passed): Promise<void> {
    const body = await bodyOf(request, LOGIN_BYTES_MAX);
    const answer = await this.#node.ask({ ...asked, body });
    if (answer === undefined) throw this.#noNode();
    if (answer.statusCode !== 200) return pass(answer, response);
    const session: Session = JSON.parse(await text(answer));
    const own = answer.headers['set-cookie']?.[0];
    if (session.access !== 'login' || own === undefined) return tellSession(response, answer.headers, session);
    const lines = new Map([[session.node, own]]);
    const others = await this.#node.askOthers(session.node, {
      ...asked,
      body,
      signal: AbortSignal.timeout(SESSION_MS),
    });
    for (const [id, other] of others)
      for (const line of other.resume().headers['set-cookie'] ?? []) lines.set(id, line);
    this.#logins.close(request.headers.cookie);
    const line = this.#logins.open(lines);
    // Some browsers discard a Secure cookie that is set over plain HTTP, even on loopback.
    const cookie = request.headers.origin?.startsWith('https:') ? line : line.replace('; Secure', '');
    tellSession(response, { ...answer.headers, 'set-cookie': [cookie] }, session);
  }

  async #answerFaults(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method = '', url = '', headers } = request;
    // Accept any host name here. The node validates it during the permission check below.
    const refusal = guard({ method, url, headers }, [calledAs({ method, url, headers }).name], FAULT_BYTES_MAX);
    if (refusal !== undefined) throw refusal;
    const stage = securityStage(this.#directory);
    const permits = this.#permits.get(stage) ?? new FaultPermits((shown) => this.#askSession(shown));
    this.#permits.set(stage, permits);
    await permits.demand(passed(headers), method === 'GET');
    if (method === 'POST') {
      await this.#faults.cause(readFault(await bodyOf(request, FAULT_BYTES_MAX)));
      this.#node.look();
    } else if (method !== 'GET') throw new HttpError(405, 'METHOD_NOT_ALLOWED', 'faults takes GET and POST');
    send(response, 200, 'application/json', JSON.stringify(this.#faults.state));
  }

  async #askSession(headers: IncomingHttpHeaders): ReturnType<AskSession> {
    const answer = await this.#node.ask({
      method: 'GET',
      path: SESSION,
      headers,
      signal: AbortSignal.timeout(SESSION_MS),
    });
    const body = answer && (await text(answer).catch(() => undefined));
    if (body === undefined) return undefined;
    return { status: answer!.statusCode!, body: body.startsWith('{') ? JSON.parse(body) : {} };
  }

  #noNode(): HttpError {
    const id = readCluster(this.#directory).nodes[0]!.id;
    return new HttpError(
      503,
      'NO_NODE',
      'no node answers',
      'all have ended or are paused',
      `start one: moldau node start ${id}`,
    );
  }
}

function passed(headers: IncomingHttpHeaders): IncomingHttpHeaders {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !OF_HOP.test(name)));
}

function pass(answer: IncomingMessage, response: ServerResponse): void {
  response.writeHead(answer.statusCode!, passed(answer.headers)).flushHeaders();
  pipeline(answer, response, () => {}); // if the node dies, the response is cut off and the page retries
}

function tellSession(response: ServerResponse, headers: IncomingHttpHeaders, session: Session): void {
  const { 'content-length': _, ...rest } = passed(headers);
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

function refuse(request: IncomingMessage, response: ServerResponse, error: unknown): void {
  if (response.headersSent) return void response.destroy();
  const { status, failure, message } =
    toHttpError(error) ?? new HttpError(500, 'FAILED', 'moldau up could not do it', (error as Error).message);
  if (!request.complete) response.setHeader('connection', 'close');
  if (request.url?.startsWith('/api/')) send(response, status, 'application/json', JSON.stringify({ error: failure }));
  else send(response, status, 'text/plain; charset=utf-8', `${message}\n`);
}

function send(response: ServerResponse, status: number, type: string, body: string): void {
  response.writeHead(status, { ...SAFETY_HEADERS, 'content-type': type, 'cache-control': 'no-store' }).end(body);
}
