// The entry point of the schema registry's bundle.
import type { IncomingMessage, ServerResponse } from 'node:http';
import { type ConnectingNode, connectAs, warmUpSdk } from '@moldau/console/forwarding';
import type { Logins } from '@moldau/console/node';
import { hasKnownHost, isCrossSite, parseHost, SECURITY_HEADERS } from '@moldau/console/request-checks';
import { ANONYMOUS, type Identity } from '@moldau/core';
import {
  errorResponse,
  REQUEST_BYTES_MAX,
  RegistryApi,
  type RegistryNode,
  type RegistryResponse,
  SCHEMA_TASK_MS,
} from '@moldau/registry';
import type { HttpMemory, ReadBody } from '../http/http-memory.ts';
import { originOf, whenClosed } from '../http/http-requests.ts';
import { nextIteration } from '../process/next-iteration.ts';
import { WorkerProcess, type WorkerPrograms } from '../worker/worker-process.ts';
import { cachedLogIn } from './login-cache.ts';
import { schemaWorker } from './schema-worker.ts';

export interface RegistryOptions extends Omit<RegistryNode, 'worker' | 'connect'>, ConnectingNode {
  readonly logins: Logins;
  readonly httpMemory: HttpMemory;
  readonly workerPrograms: WorkerPrograms;
  /** Set for a loopback listener, which a web page could reach by DNS rebinding. */
  readonly checksHost: boolean;
}

const BODY_TYPES = /^application\/(?:(?:vnd\.schemaregistry(?:\.v1)?\+)?json|octet-stream)\s*(?:;|$)/i;

export type { ServedRegistry };

export async function openRegistry(options: RegistryOptions): Promise<ServedRegistry> {
  await warmUpSdk(options);
  await nextIteration();
  options.closing.throwIfAborted();
  return new ServedRegistry(options);
}

/** Checks and authenticates the requests of the listener, and passes them to the registry. */
class ServedRegistry {
  readonly api: RegistryApi;
  readonly #options: RegistryOptions;
  readonly #logIn: Logins['logIn'];

  constructor(options: RegistryOptions) {
    this.#options = options;
    this.#logIn = cachedLogIn(options.logins, options);
    this.api = new RegistryApi({
      ...options,
      worker: schemaWorker(new WorkerProcess(options.workerPrograms, options.closing), SCHEMA_TASK_MS),
      connect: (identity, client) => connectAs(options, { identity, remoteAddress: '127.0.0.1:0' }, client),
    });
  }

  async serve(request: IncomingMessage, response: ServerResponse, certificate: Identity | undefined): Promise<void> {
    if (response.closed || response.destroyed) return;
    const gone = new AbortController();
    const { signal } = gone;
    whenClosed(request, response, () => response.writableFinished || gone.abort());
    const { httpMemory } = this.#options;
    const { status, body } =
      this.#check(request) ??
      (await httpMemory.handle(request, (readBody) => this.#handle(request, readBody, certificate, signal)));
    response.writeHead(status, {
      ...SECURITY_HEADERS,
      'cache-control': 'no-store',
      ...(status === 401 && { 'www-authenticate': [...this.#options.logins.challenges] }),
      ...(typeof body === 'string' && { 'content-length': Buffer.byteLength(body) }),
    });
    if (typeof body === 'string') return await httpMemory.end(request, response, body, signal);
    for (const piece of body) {
      await httpMemory.write(request, response, piece, signal);
      await nextIteration();
    }
    response.end();
  }

  /** Stops other sites from using a user's browser against the registry. */
  #check({ method = '', url = '', headers }: IncomingMessage): RegistryResponse | undefined {
    const { checksHost, configuration } = this.#options;
    const head = { method, url, headers };
    if (checksHost && !hasKnownHost(head, configuration['console.hosts'])) {
      const what = `the schema registry does not accept the host name '${parseHost(head).name}' on a loopback address`;
      return errorResponse(42101, `${what}; use localhost or the IP address, or add the name to console.hosts`);
    }
    if (isCrossSite(head, true)) return errorResponse(40301, 'the request comes from a web page of another site');
    const bytes = Number(headers['content-length'] ?? 0);
    if ((bytes > 0 || 'transfer-encoding' in headers) && !BODY_TYPES.test(headers['content-type'] ?? ''))
      return errorResponse(41501, 'the body is not declared as JSON; send Content-Type: application/json');
    return bytes > REQUEST_BYTES_MAX ? tooLarge() : undefined;
  }

  async #handle(
    request: IncomingMessage,
    readBody: ReadBody,
    certificate: Identity | undefined,
    signal: AbortSignal,
  ): Promise<RegistryResponse> {
    const { method = '', url = '', headers, socket } = request;
    const { authorization } = headers;
    const from = originOf(socket);
    const logIn = () =>
      this.#options.logins.isRequired
        ? this.#logIn({ ...(authorization && { authorization }), ...(certificate && { certificate }) }, from)
        : { login: { identity: certificate ?? ANONYMOUS } };
    let result = await logIn();
    const body = 'login' in result && method !== 'GET' ? await readBody(REQUEST_BYTES_MAX) : Buffer.alloc(0);
    if (body === undefined) return tooLarge();
    if (body.length > 0) result = await logIn(); // the credential may have been revoked while the body arrived
    if ('rejected' in result) return errorResponse(result.isRetriable ? 50301 : 40101, result.rejected);
    const client = { identity: result.login.identity, remoteAddress: from.address };
    const admitResponse = async () => {
      await this.#options.httpMemory.admitResponse(request);
      signal.throwIfAborted();
    };
    return await this.api.handle({ method, url, client, body, signal, admitResponse });
  }
}

function tooLarge(): RegistryResponse {
  return errorResponse(41301, `the request is larger than ${REQUEST_BYTES_MAX / 2 ** 20} MiB`);
}
