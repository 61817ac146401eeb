import type { ServerResponse } from 'node:http';
import type { Logger, Metrics } from '@moldau/core';
import { identityOf } from '../net/socket-identity.ts';
import type { ServedRegistry } from '../registry/serve-registry.ts';
import { type HttpOptions, type HttpPort, serveHttp } from './serve-http.ts';

interface RegistryListenerOptions extends HttpOptions {
  readonly metrics: Metrics;
  readonly logger: Logger;
  /** Loads the registry once. Returns undefined until the node has caught up with the metadata. */
  readonly registry: () => Promise<ServedRegistry> | undefined;
}

const READY_POLL_MS = 100;
const METHODS: ReadonlySet<string | undefined> = new Set(['GET', 'POST', 'PUT', 'DELETE']);

/** Serves `schema.registry.listener`. */
export function serveRegistryListener(port: HttpPort, options: RegistryListenerOptions): void {
  const { metrics, logger, closing, registry } = options;
  const report = (what: string, { stack }: Error) => closing.aborted || logger.error(what, { reason: stack });
  // The registry does not wait for a request, because it must know the ids before the cluster loses its quorum.
  const poll = setInterval(() => {
    const loading = registry()?.catch((error: Error) => report('the schema registry cannot be loaded', error));
    if (loading !== undefined) clearInterval(poll);
  }, READY_POLL_MS).unref();
  closing.addEventListener('abort', () => clearInterval(poll));
  serveHttp(port, options, async (request, response) => {
    const { socket } = request;
    const startedAt = performance.now();
    response.setHeader('content-type', 'application/vnd.schemaregistry.v1+json');
    try {
      const served = await registry();
      if (served === undefined) fail(response, 503, 'the node is starting; wait, or use another node');
      else await served.serve(request, response, identityOf(socket));
    } catch (error) {
      if (socket.destroyed) return;
      report('the schema registry failed to handle a request', error as Error);
      fail(response, 500, "the schema registry failed to handle the request; see the node's log for the cause");
    }
    const method = METHODS.has(request.method) ? request.method! : 'other';
    metrics.count('schema_registry_requests_total', 1, { method, status: String(response.statusCode) });
    metrics.duration('schema_registry_request_seconds', performance.now() - startedAt, { method });
  });
}

/** A response that fails midway is aborted, so that it does not look complete. */
function fail(response: ServerResponse, status: number, message: string): void {
  if (response.headersSent) response.destroy();
  else response.writeHead(status).end(JSON.stringify({ error_code: status * 100 + 1, message }));
}
