import type { Cluster } from '@moldau/client';
import { nodeSetting, supportsOperations } from '@moldau/metadata';
import type { NewSession, NoSession, Session } from '@moldau/operations';
import { HttpError, invalidRequest, toHttpError } from '@moldau/operations';
import { JSON_TYPE } from './api/long-json.ts';
import { longText, optional, readBody } from './api/read-json.ts';
import type { RequestContext, Route } from './api/route.ts';
import { routes } from './api/routes.ts';
import { hasRegistry } from './api/schemas.ts';
import { StreamedBody } from './api/streamed-body.ts';
import type { ConsoleNode } from './console-node.ts';
import { ConsoleUser } from './console-user.ts';
import { connectAs } from './forwarding.ts';
import { QuotaExceeded } from './quota-exceeded.ts';
import { BODY_BYTES_MAX, checkRequest, headerOf, parseHost } from './request-checks.ts';
import { type Authenticated, type IncomingRequest, Sessions } from './sessions.ts';
import { segmentsOf } from './shapes/path-names.ts';
import { slicerOf, whenAborted } from './time-slicer.ts';

export interface HttpRequest extends IncomingRequest {
  /** Reads the body. Rejects with `tooLarge` as soon as it exceeds `bytesMax`. */
  body(bytesMax: number): Promise<Buffer>;
}

export interface HttpResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[]>>;
  readonly body: string | AsyncIterable<string | Uint8Array>;
}

interface Matched {
  readonly route: Route;
  /** The path parameters, still percent-encoded. */
  readonly params: Readonly<Record<string, string>>;
}

const PREFIX = '/api/v1/';

/** Serves `api/v1` on one node: checks, authenticates and routes each request. */
export class ConsoleApi {
  readonly #node: ConsoleNode;
  readonly #sessions: Sessions;

  constructor(node: ConsoleNode) {
    this.#node = node;
    this.#sessions = new Sessions(node);
  }

  /** Never rejects. Returns undefined for a request that passes the host and CSRF checks but is not for the API. */
  async handle(request: HttpRequest): Promise<HttpResponse | undefined> {
    if (slicerOf(this.#node).isOver) await slicerOf(this.#node).next();
    const { configuration, image } = this.#node;
    const [, path = '', search = ''] = /^([^?#]*)(?:\?([^#]*))?/.exec(request.url)!;
    const isApi = path.startsWith(PREFIX);
    const found = isApi ? routesOf(path.slice(PREFIX.length)) : [];
    const matched = found.find(({ route }) => route.method === request.method);
    const recordsMax = matched?.route.takesRecords ? nodeSetting(image.configs, configuration, 'message.max.bytes') : 0;
    const bytesMax = Math.max(BODY_BYTES_MAX, recordsMax);
    try {
      const rejection = checkRequest(request, configuration['console.hosts'], bytesMax);
      if (rejection !== undefined) throw rejection;
      if (!isApi) return undefined;
      this.#checkReady();
      if (path === `${PREFIX}session`) return await this.#session(request);
      const admitted = await this.#sessions.admit(request);
      if (matched === undefined) throw noRoute(found.map(({ route }) => route.method));
      return await this.#dispatch(request, admitted, matched, new URLSearchParams(search), bytesMax);
    } catch (error) {
      return this.#errorResponse(request, error);
    }
  }

  /** Rejects requests until the node has caught up, so that stale ACLs and credentials are never used. */
  #checkReady(): void {
    const { access, nodeId } = this.#node;
    if ((!access.isOn && this.#sessions.access !== 'login') || this.#node.wasReady()) return;
    const why = 'it has not loaded the current ACLs and credentials yet';
    throw new HttpError(503, 'NOT_READY', `node ${nodeId} is starting`, why, 'wait, or use another node');
  }

  async #session(request: HttpRequest): Promise<HttpResponse> {
    const sessions = this.#sessions;
    if (request.method === 'GET') return json(200, this.#describe(request, await sessions.admit(request)));
    if (request.method === 'DELETE') return json(200, {}, { 'set-cookie': sessions.close(request) });
    if (request.method !== 'POST') throw noRoute(['GET', 'POST', 'DELETE']);
    const { cookie, ...admitted } = await sessions.open(request, readLogin(await request.body(BODY_BYTES_MAX)));
    return json(200, this.#describe(request, admitted), cookie === undefined ? {} : { 'set-cookie': cookie });
  }

  #describe(request: HttpRequest, admitted: Authenticated): Session {
    const { nodeId, version, configuration, access } = this.#node;
    const user = this.#userOf(request, admitted);
    return {
      principal: user.identity.principal,
      access: this.#sessions.access,
      readOnly: configuration['console.read.only'],
      node: nodeId,
      version,
      faults: false,
      authorizer: access.isOn,
      allowed: user.allowed('cluster'),
      allowedOnSome: { topic: user.allowed('topic'), group: user.allowed('group') },
      schemaRegistry: hasRegistry(this.#node),
      nodeOperations: supportsOperations(configuration),
      ...(this.#node.image.mirrors.all.size > 0 && user.may('describe', 'cluster') && { hasMirrors: true }),
    };
  }

  #userOf(request: HttpRequest, { identity }: Authenticated): ConsoleUser {
    return new ConsoleUser(this.#node, identity, request.remoteAddress, parseHost(request).name.replace(/[[\]]/g, ''));
  }

  async #dispatch(
    request: HttpRequest,
    admitted: Authenticated,
    { route, params: encoded }: Matched,
    query: URLSearchParams,
    bytesMax: number,
  ): Promise<HttpResponse> {
    const node = this.#node;
    const changes = route.method !== 'GET' && !route.changesNothing;
    if (changes && node.configuration['console.read.only'])
      throw new HttpError(
        403,
        'READ_ONLY',
        'this console is read-only',
        'console.read.only is set',
        'use the command line',
      );
    const user = this.#userOf(request, admitted);
    const params = Object.fromEntries(Object.entries(encoded).map(([name, part]) => [name, nameIn(part)]));
    if (route.needs !== 'own') user.authorize(...route.needs, params[route.needs[1]]); // bounded: a pair
    const body = route.method === 'GET' ? Buffer.alloc(0) : await request.body(bytesMax);
    admitted.ended?.throwIfAborted();
    const signal = admitted.ended === undefined ? request.signal : AbortSignal.any([request.signal, admitted.ended]);
    let cluster: Cluster | undefined;
    const close = () => void cluster?.close({ timeoutMs: 0 });
    const context: RequestContext = {
      node,
      user,
      params,
      query,
      body,
      signal,
      get cluster() {
        if (!changes) signal.throwIfAborted();
        cluster ??= connectAs(node, user);
        return cluster;
      },
    };
    // A change runs to completion even if the client disconnects, so that it is not left half done.
    if (!changes) whenAborted(signal, close);
    try {
      const response = await route.handle(context);
      return response instanceof StreamedBody ? await startStream(request, response) : json(200, response);
    } finally {
      if (changes) close();
    }
  }

  #errorResponse(request: HttpRequest, error: unknown): HttpResponse {
    const { logger, logins } = this.#node;
    const known = toHttpError(error);
    if (known === undefined && !request.signal.aborted)
      logger.error('the console failed to handle an API request', {
        path: request.url.replace(/\?.*/, ''),
        reason: (error as Error).stack,
      });
    const { status, failure } =
      known ??
      new HttpError(
        500,
        'UNKNOWN_SERVER_ERROR',
        'the console failed to handle the request',
        '',
        "see the node's log for the cause",
      );
    const retryAfter = String(known instanceof QuotaExceeded ? known.seconds : 1);
    if (status !== 401) return json(status, { error: failure }, status === 429 ? { 'retry-after': retryAfter } : {});
    const { access } = this.#sessions;
    // A browser would respond to a challenge with its own login dialog.
    const isBrowser = headerOf(request, 'user-agent')?.startsWith('Mozilla/');
    const challenges = access === 'login' ? [...logins!.challenges] : ['Bearer'];
    return json(
      status,
      { error: failure, access } satisfies NoSession,
      isBrowser ? {} : { 'www-authenticate': challenges },
    );
  }
}

const patterns = routes.map((route) => ({ route, parts: route.path.split('/') }));

/** Returns the routes that match a path, in table order and regardless of method. */
function routesOf(path: string): Matched[] {
  const given = segmentsOf(path);
  return patterns.flatMap(({ route, parts }) => {
    const fits = (part: string, index: number) => (part.startsWith(':') ? given[index] !== '' : part === given[index]);
    if (parts.length !== given.length || !parts.every(fits)) return [];
    const named = parts.flatMap((part, index) => (part.startsWith(':') ? [[part.slice(1), given[index]!]] : []));
    return { route, params: Object.fromEntries(named) };
  });
}

/** Decodes a path segment and drops a leading `~`, which clients add to names such as `..` or `figures` (a route). */
function nameIn(part: string): string {
  try {
    return decodeURIComponent(part).replace(/^~/, '');
  } catch {
    throw invalidRequest('a name in the path is not UTF-8 in percent encoding');
  }
}

function noRoute(methods: readonly string[]): HttpError {
  if (methods.length === 0)
    return new HttpError(
      404,
      'NO_ROUTE',
      'there is no such route in the HTTP API',
      '',
      'see docs/reference/http-api.md',
    );
  return new HttpError(
    405,
    'NO_ROUTE',
    'this route does not support the method',
    '',
    `use ${[...new Set(methods)].join(', ')}`,
  );
}

function readLogin(body: Buffer): NewSession {
  const given = optional(longText);
  const { token, username, password } = readBody(body, { token: given, username: given, password: given });
  if (token !== undefined) return { token };
  if (username !== undefined && password !== undefined) return { username, password };
  throw invalidRequest('credentials are missing', 'give a token, or a username and a password');
}

function json(status: number, value: unknown, headers: HttpResponse['headers'] = {}): HttpResponse {
  return { status, headers: { ...JSON_TYPE, ...headers }, body: `${JSON.stringify(value)}\n` };
}

/** Waits for the first chunk, because until then an error can still set the response status. */
async function startStream(request: HttpRequest, { headers, chunks }: StreamedBody): Promise<HttpResponse> {
  if (headers.etag !== undefined && headers.etag === headerOf(request, 'if-none-match'))
    return { status: 304, headers, body: '' };
  const rest = chunks[Symbol.asyncIterator]();
  const first = await rest.next();
  async function* all() {
    if (first.done) return;
    yield first.value;
    yield* { [Symbol.asyncIterator]: () => rest };
  }
  return { status: 200, headers, body: all() };
}
