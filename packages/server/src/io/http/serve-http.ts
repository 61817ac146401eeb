import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import type { CappedPort } from '../net/capped-port.ts';

// `import` would evaluate all lazy exports of node:http, including an HTTP client that takes 50 ms to load.
const { createServer, maxHeaderSize, STATUS_CODES } = process.getBuiltinModule('node:http');

/** Timeouts for the request headers, the whole request, and an idle connection. Exceeding one closes the connection. */
const DEADLINES = { headMs: 10_000, requestMs: 300_000, idleMs: 60_000 };
/** The limit on pending requests of one connection. */
const PIPELINED_MAX = 128;
/** The same limit with authentication, where each request may cost a password check. */
const PIPELINED_AUTHENTICATED_MAX = 8;
/** How long a client whose headers are too large may go on sending, before it reads the response. */
const LINGER_MS = 1000;
/** The statuses that Node gives to its parser's errors. Any other gets 400. */
const STATUSES: Readonly<Record<string, number>> = {
  HPE_CHUNK_EXTENSIONS_OVERFLOW: 413,
  ERR_HTTP_REQUEST_TIMEOUT: 408,
};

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
  server.on('clientError', (error, socket) => rejectRequest(error, socket, Boolean(pending.get(socket as never))));
  // Node enforces the timeouts from this event until the server closes. The server itself never listens; `port` does.
  server.emit('listening');
  closing.addEventListener('abort', () => server.close());
  port.serve((socket) => server.emit('connection', socket));
}

/**
 * Responds to a request that cannot be parsed. Node's own handler destroys the connection at once, which with TLS or
 * with unread bytes discards the response. That matters for large headers, which a valid token can cause.
 */
function rejectRequest({ code = '' }: NodeJS.ErrnoException, socket: Duplex, isResponding: boolean): void {
  const head = (status: number) => `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nConnection: close\r\n`;
  const isFree = socket.writable && !isResponding;
  if (code === 'HPE_HEADER_OVERFLOW' && socket.writableEnded) return; // The rest of the request arrives.
  if (code === 'HPE_HEADER_OVERFLOW' && isFree) {
    const reason = `the request's headers exceed ${maxHeaderSize} bytes; use a smaller token, or start the node with a larger --max-http-header-size in NODE_OPTIONS\n`;
    socket.end(`${head(431)}Content-Type: text/plain\r\nContent-Length: ${reason.length}\r\n\r\n${reason}`);
    setTimeout(() => socket.destroy(), LINGER_MS).unref();
    return;
  }
  if (isFree) socket.write(`${head(STATUSES[code] ?? 400)}\r\n`);
  socket.destroy();
}
