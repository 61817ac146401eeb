import type { IncomingMessage, ServerResponse } from 'node:http';
import type { CappedPort } from '../net/capped-port.ts';

// `import` would evaluate all lazy exports of node:http, including an HTTP client that takes 50 ms to load.
const { createServer } = process.getBuiltinModule('node:http');

/** Timeouts for the request headers, the whole request, and an idle connection. Exceeding one closes the connection. */
const DEADLINES = { headMs: 10_000, requestMs: 300_000, idleMs: 60_000 };
/** The limit on pending requests of one connection. */
const PIPELINED_MAX = 128;
/** The same limit with authentication, where each request may cost a password check. */
const PIPELINED_AUTHENTICATED_MAX = 8;

export type HttpPort = Pick<CappedPort, 'serve'> & Partial<Pick<CappedPort, 'use'>>;

export interface HttpOptions {
  readonly requiresAuthentication: boolean;
  readonly closing: AbortSignal;
  readonly deadlines?: typeof DEADLINES | undefined;
}

/** Serves HTTP on a port, within the deadlines and the pipelining limit. `serve` must not reject. */
export function serveHttp(
  port: HttpPort,
  { requiresAuthentication, closing, deadlines: { headMs, requestMs, idleMs } = DEADLINES }: HttpOptions,
  serve: (request: IncomingMessage, response: ServerResponse) => Promise<void>,
): void {
  const pending = new WeakMap<object, number>();
  const pendingMax = requiresAuthentication ? PIPELINED_AUTHENTICATED_MAX : PIPELINED_MAX;
  const timeouts = { headersTimeout: headMs, requestTimeout: requestMs, connectionsCheckingInterval: headMs / 20 };
  const server = createServer(timeouts, (request, response) => {
    const { socket } = request;
    pending.set(socket, (pending.get(socket) ?? 0) + 1);
    if (pending.get(socket)! > pendingMax) return void socket.destroy();
    const release = port.use?.(socket);
    response.once('close', () => {
      pending.set(socket, pending.get(socket)! - 1);
      release?.();
    });
    void serve(request, response);
  });
  server.timeout = idleMs;
  // Node enforces the timeouts from this event until the server closes. The server itself never listens; `port` does.
  server.emit('listening');
  closing.addEventListener('abort', () => server.close());
  port.serve((socket) => server.emit('connection', socket));
}
