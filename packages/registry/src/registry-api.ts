import { errorFields } from '@moldau/core';
import { MissingResult } from './api/candidate.ts';
import { deletionRoutes } from './api/deletion-routes.ts';
import { AUDITED_AS, Permissions } from './api/permissions.ts';
import { readSubject } from './api/read-input.ts';
import { readRoutes } from './api/read-routes.ts';
import { registrationRoutes } from './api/registration-routes.ts';
import type { Route, RouteContext } from './api/route.ts';
import { settingRoutes } from './api/setting-routes.ts';
import { ChangeQuota } from './change-quota.ts';
import { errorResponse, RegistryError, reject } from './registry-error.ts';
import type { RegistryNode, RegistryRequest, RegistryResponse } from './registry-node.ts';
import { type Entry, GLOBAL } from './store/entries.ts';
import { SchemaLog } from './store/schema-log.ts';
import { type Plan, type Planner, SchemaWriter } from './store/schema-writer.ts';

/** Longer than the transaction of a dead writer. */
const CATCH_UP_MS = 10_000;
const COMMIT_MS = 15_000;
const PIECE_LENGTH = 256 * 1024;

const patterns = [...readRoutes, ...registrationRoutes, ...deletionRoutes, ...settingRoutes].map((route) => {
  const source = route.path.replace(/\/:(\w+)(\??)/g, '(?:/(?<$1>[^/]+))$2');
  return { route, pattern: new RegExp(`^/+${source}/?$`) };
});

/** Serves Confluent's Schema Registry API on one node. It follows the registry's topic until the node shuts down. */
export class RegistryApi {
  readonly #node: RegistryNode;
  readonly #log: SchemaLog;
  readonly #writer: SchemaWriter;
  readonly #quota: ChangeQuota;
  #completedLineage: string | undefined;
  #promotionFailure: string | undefined;

  constructor(node: RegistryNode) {
    this.#node = node;
    this.#log = new SchemaLog(node, () => void this.#completePromotion());
    this.#writer = new SchemaWriter(node, this.#log);
    this.#quota = new ChangeQuota(node);
  }

  /** Never rejects. */
  async handle(request: RegistryRequest): Promise<RegistryResponse> {
    const { access, closing, logger, nodeId } = this.#node;
    const [, path = '', search] = /^([^?#]*)(?:\?([^#]*))?/.exec(request.url)!;
    try {
      const { route, params } = findRoute(request.method, path);
      const context: RouteContext = {
        log: this.#log,
        permissions: new Permissions(access, request.client),
        subject: params.subject === undefined ? GLOBAL : readSubject(params.subject),
        params,
        query: new URLSearchParams(search),
        body: request.body,
      };
      const planner = route.begin(context);
      const staleAfterMs = route.staleAfterMs?.(context);
      if (staleAfterMs === undefined) await this.#log.catchUp(CATCH_UP_MS);
      else if (staleAfterMs > 0) await this.#log.catchUp(staleAfterMs).catch(() => {});
      const { response } = await this.#carryOut(planner, request);
      if (request.admitResponse !== undefined) await request.admitResponse();
      return { status: 200, body: bodyOf(response) };
    } catch (error) {
      if (error instanceof RegistryError) return error.response;
      if (closing.aborted) return errorResponse(50301, `node ${nodeId} is shutting down`);
      if (!request.signal.aborted)
        logger.error('the schema registry failed to handle a request', { path, ...errorFields(error) });
      return errorResponse(500, `the registry failed to handle the request; see the log of node ${nodeId}`);
    }
  }

  /** A request that is rejected, or that changes nothing, needs no transaction. */
  async #carryOut(planner: Planner, request: RegistryRequest): Promise<Plan> {
    const { clock, worker } = this.#node;
    let deadline: number | undefined;
    for (;;) {
      try {
        const preview = planner();
        if (preview.entries === undefined) return preview;
        if (deadline === undefined) this.#quota.charge(request);
        deadline ??= clock.now() + COMMIT_MS;
        const plan = await this.#writer.commit(planner, Math.max(deadline - clock.now(), 0)).catch((error: unknown) => {
          const isUnknown =
            this.#node.closing.aborted || (error instanceof RegistryError && error.error === 'TIMED_OUT');
          if (isUnknown) this.#audit(request, preview, 'REQUEST_TIMED_OUT');
          throw error;
        });
        this.#audit(request, plan, 'NONE');
        return plan;
      } catch (error) {
        if (!(error instanceof MissingResult)) throw error;
        error.keep(await worker.run(error.task, request.signal));
      }
    }
  }

  /** The skip does not wait for the next schema. A mirror that missed only that one would otherwise skip to its id (SR1). */
  async #completePromotion(): Promise<void> {
    if (this.#completedLineage === this.#log.lineage) return;
    this.#completedLineage = this.#log.lineage;
    const planner = () => {
      const { state, owesSkip, isStandby, nextId, lineage } = this.#log;
      const entries: Entry[] = state.versionsWithoutSchema().map((each) => ({ ...each, state: 'permanently-deleted' }));
      if (owesSkip) entries.push({ kind: 'next-id', nextId, lineage });
      return { response: nextId, entries: isStandby ? [] : entries };
    };
    try {
      if (planner().entries.length > 0) await this.#writer.commit(planner, COMMIT_MS);
    } catch (error) {
      this.#completedLineage = undefined; // The log calls again.
      const { message } = error as Error;
      if (message !== this.#promotionFailure && !this.#node.closing.aborted)
        this.#node.logger.warn(
          `the schema registry cannot complete its promotion or recovery yet, and retries: ${message}`,
        );
      this.#promotionFailure = message;
    }
  }

  #audit({ client }: RegistryRequest, { what }: Plan, result: string): void {
    const origin = { principal: client.identity.principal, address: client.remoteAddress, clientId: null };
    if (what !== undefined) this.#node.access.audit.change({ ...origin, request: AUDITED_AS, what, result });
  }
}

/** Clients probe for newer routes, and continue only after a 404. So this precedes authorization. */
function findRoute(method: string, path: string): { route: Route; params: RouteContext['params'] } {
  const own = path.replace(/^\/contexts\/(?:\.|:\.:|%3A\.%3A)(?=\/)/i, '');
  if (/^\/contexts\/[^/]+\/./.test(own)) reject('INVALID_SUBJECT', 'Moldau has only the default context');
  const found = patterns.find(
    ({ route, pattern }) => route.method === (method === 'HEAD' ? 'GET' : method) && pattern.test(own),
  );
  if (found === undefined && patterns.some(({ pattern }) => pattern.test(own)))
    reject('METHOD_NOT_ALLOWED', `this route does not support ${method}`);
  if (found === undefined) reject('NO_ROUTE', 'the schema registry has no such route');
  try {
    const parts = Object.entries(found.pattern.exec(own)!.groups ?? {});
    return {
      route: found.route,
      params: Object.fromEntries(parts.map(([name, part]) => [name, part && decodeURIComponent(part)])),
    };
  } catch {
    reject('BAD_REQUEST', 'a name in the path is not UTF-8 in percent encoding');
  }
}

function bodyOf(response: unknown): RegistryResponse['body'] {
  if (typeof response === 'string') return response;
  return Array.isArray(response) && typeof response[0] === 'object' ? inPieces(response) : JSON.stringify(response);
}

function* inPieces(items: readonly unknown[]): Iterable<string> {
  let piece = '[';
  for (const [index, item] of items.entries()) {
    piece += (index > 0 ? ',' : '') + JSON.stringify(item);
    if (piece.length < PIECE_LENGTH) continue;
    yield piece;
    piece = '';
  }
  yield `${piece}]`;
}
