import type { Cluster } from '@moldau/client';
import { nodeSetting } from '@moldau/metadata';
import type { NewSession, Session } from '@moldau/operations';
import { HttpError, invalidRequest, toHttpError } from '@moldau/operations';
import { JSON_TYPE } from './api/long-json.ts';
import { Pieces } from './api/pieces.ts';
import { longText, optional, readBody } from './api/read-json.ts';
import type { Asked, Route } from './api/route.ts';
import { routes } from './api/routes.ts';
import type { ConsoleNode } from './console-node.ts';
import { connectAs } from './forwarding.ts';
import { BODY_BYTES_MAX, calledAs, guard, headerOf } from './guard.ts';
import { type Admitted, type Arrived, Sessions } from './sessions.ts';
import { turnsOf, whenAborted } from './turns.ts';
import { Visitor } from './visitor.ts';

export interface HttpRequest extends Arrived {
  /** Rejects with `tooLarge` as soon as there is more. */
  body(bytesMax: number): Promise<Buffer>;
}

export interface HttpAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[]>>;
  readonly body: string | AsyncIterable<string | Uint8Array>;
}

interface Matched {
  readonly route: Route;
  /** Still encoded. */
  readonly params: Readonly<Record<string, string>>;
}

const PREFIX = '/api/v1/';

/** `api/v1` of one node, from the head of a request to its answer. */
export class ConsoleApi {
  readonly #node: ConsoleNode;
  readonly #sessions: Sessions;

  constructor(node: ConsoleNode) {
    this.#node = node;
    this.#sessions = new Sessions(node);
  }

  /** Never rejects. Undefined: the guard lets it pass, and it is not for the API. */
  async answer(request: HttpRequest): Promise<HttpAnswer | undefined> {
    if (turnsOf(this.#node).isOver) await turnsOf(this.#node).next();
    const { configuration, image } = this.#node;
    const [, path = '', search = ''] = /^([^?#]*)(?:\?([^#]*))?/.exec(request.url)!;
    const isApi = path.startsWith(PREFIX);
    const found = isApi ? routesOf(path.slice(PREFIX.length)) : [];
    const matched = found.find(({ route }) => route.method === request.method);
    const recordsMax = matched?.route.takesRecords ? nodeSetting(image.configs, configuration, 'message.max.bytes') : 0;
    const bytesMax = Math.max(BODY_BYTES_MAX, recordsMax);
    try {
      const refusal = guard(request, configuration['console.hosts'], bytesMax);
      if (refusal !== undefined) throw refusal;
      if (!isApi) return undefined;
      this.#checkReady();
      if (path === `${PREFIX}session`) return await this.#session(request);
      const admitted = await this.#sessions.admit(request);
      if (matched === undefined) throw noRoute(found.map(({ route }) => route.method));
      return await this.#carryOut(request, admitted, matched, new URLSearchParams(search), bytesMax);
    } catch (error) {
      return this.#refuse(request, error);
    }
  }

  /** Rights and users of long ago must not count. */
  #checkReady(): void {
    const { access, nodeId } = this.#node;
    if ((!access.isOn && this.#sessions.access !== 'login') || this.#node.wasReady()) return;
    const why = 'it does not know yet who may do what';
    throw new HttpError(503, 'NOT_READY', `node ${nodeId} is starting`, why, 'wait for it, or ask another node');
  }

  async #session(request: HttpRequest): Promise<HttpAnswer> {
    const sessions = this.#sessions;
    if (request.method === 'GET') return json(200, this.#describe(request, await sessions.admit(request)));
    if (request.method === 'DELETE') return json(200, {}, { 'set-cookie': sessions.close(request) });
    if (request.method !== 'POST') throw noRoute(['GET', 'POST', 'DELETE']);
    const { cookie, ...admitted } = await sessions.open(request, readLogin(await request.body(BODY_BYTES_MAX)));
    return json(200, this.#describe(request, admitted), cookie === undefined ? {} : { 'set-cookie': cookie });
  }

  #describe(request: HttpRequest, admitted: Admitted): Session {
    const { nodeId, version, configuration, access } = this.#node;
    const visitor = this.#visitor(request, admitted);
    return {
      principal: visitor.identity.principal,
      access: this.#sessions.access,
      readOnly: configuration['console.read.only'],
      node: nodeId,
      version,
      faults: false,
      authorizer: access.isOn,
      allowed: visitor.allowed('cluster'),
      allowedOnSome: { topic: visitor.allowed('topic'), group: visitor.allowed('group') },
      schemaRegistry: Boolean(configuration['schema.registry.url']),
    };
  }

  #visitor(request: HttpRequest, { identity }: Admitted): Visitor {
    return new Visitor(this.#node, identity, request.remoteAddress, calledAs(request).name.replace(/[[\]]/g, ''));
  }

  async #carryOut(
    request: HttpRequest,
    admitted: Admitted,
    { route, params: encoded }: Matched,
    query: URLSearchParams,
    bytesMax: number,
  ): Promise<HttpAnswer> {
    const node = this.#node;
    const changes = route.method !== 'GET' && !route.changesNothing;
    if (changes && node.configuration['console.read.only'])
      throw new HttpError(
        403,
        'READ_ONLY',
        'this console changes nothing',
        'console.read.only is set',
        'use the command line',
      );
    const visitor = this.#visitor(request, admitted);
    const params = Object.fromEntries(Object.entries(encoded).map(([name, part]) => [name, nameIn(part)]));
    if (route.needs !== 'own') visitor.demand(...route.needs, params[route.needs[1]]); // bounded: a pair
    const body = route.method === 'GET' ? Buffer.alloc(0) : await request.body(bytesMax);
    admitted.ended?.throwIfAborted();
    const signal = admitted.ended === undefined ? request.signal : AbortSignal.any([request.signal, admitted.ended]);
    let cluster: Cluster | undefined;
    const close = () => void cluster?.close({ timeoutMs: 0 });
    const asked: Asked = {
      ...{ node, visitor, params, query, body, signal },
      get cluster() {
        if (!changes) signal.throwIfAborted();
        cluster ??= connectAs(node, visitor);
        return cluster;
      },
    };
    // A change goes on to its end when the visitor leaves: half of it is worse.
    if (!changes) whenAborted(signal, close);
    try {
      const answer = await route.answer(asked);
      return answer instanceof Pieces ? await begun(request, answer) : json(200, answer);
    } finally {
      if (changes) close();
    }
  }

  #refuse(request: HttpRequest, error: unknown): HttpAnswer {
    const { logger, logins } = this.#node;
    const known = toHttpError(error);
    if (known === undefined && !request.signal.aborted)
      logger.error('a route of the console failed', {
        path: request.url.replace(/\?.*/, ''),
        reason: (error as Error).stack,
      });
    const { status, failure } =
      known ?? new HttpError(500, 'UNKNOWN_SERVER_ERROR', 'the console has failed', '', 'the log of the node says why');
    if (status !== 401) return json(status, { error: failure }, status === 429 ? { 'retry-after': '1' } : {});
    const { access } = this.#sessions;
    // A browser would answer a challenge with a dialog of its own.
    const isBrowser = headerOf(request, 'user-agent')?.startsWith('Mozilla/');
    const challenges = access === 'login' ? [...logins!.challenges] : ['Bearer'];
    return json(status, { error: failure, access }, isBrowser ? {} : { 'www-authenticate': challenges });
  }
}

const patterns = routes.map((route) => ({ route, parts: route.path.split('/') }));

/** In the order of the table, whatever their method. */
function routesOf(path: string): Matched[] {
  const given = path.split('/');
  return patterns.flatMap(({ route, parts }) => {
    const fits = (part: string, index: number) => (part.startsWith(':') ? given[index] !== '' : part === given[index]);
    if (parts.length !== given.length || !parts.every(fits)) return [];
    const named = parts.flatMap((part, index) => (part.startsWith(':') ? [[part.slice(1), given[index]!]] : []));
    return { route, params: Object.fromEntries(named) };
  });
}

/** A `~` in front lets a name be `..`, or a word of a route. */
function nameIn(part: string): string {
  try {
    return decodeURIComponent(part).replace(/^~/, '');
  } catch {
    throw invalidRequest('a name in the path is not UTF-8 in percent encoding');
  }
}

function noRoute(methods: readonly string[]): HttpError {
  if (methods.length === 0)
    return new HttpError(404, 'NO_ROUTE', 'there is no such route', '', 'docs/reference/http-api.md names all');
  return new HttpError(405, 'NO_ROUTE', 'this route has another method', '', `use ${[...new Set(methods)].join(', ')}`);
}

function readLogin(body: Buffer): NewSession {
  const given = optional(longText);
  const { token, username, password } = readBody(body, { token: given, username: given, password: given });
  if (token !== undefined) return { token };
  if (username !== undefined && password !== undefined) return { username, password };
  throw invalidRequest('who is it?', 'give a token, or a username and a password');
}

function json(status: number, value: unknown, headers: HttpAnswer['headers'] = {}): HttpAnswer {
  return { status, headers: { ...JSON_TYPE, ...headers }, body: `${JSON.stringify(value)}\n` };
}

/** Waits for the first piece: until then a failure can still have a status. */
async function begun(request: HttpRequest, { headers, pieces }: Pieces): Promise<HttpAnswer> {
  if (headers.etag !== undefined && headers.etag === headerOf(request, 'if-none-match'))
    return { status: 304, headers, body: '' };
  const rest = pieces[Symbol.asyncIterator]();
  const first = await rest.next();
  async function* all() {
    if (first.done) return;
    yield first.value;
    yield* { [Symbol.asyncIterator]: () => rest };
  }
  return { status: 200, headers, body: all() };
}
