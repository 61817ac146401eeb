import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Logger } from '@moldau/core';
import type { MetricsPages } from './metrics-pages.ts';
import type { Port } from './port.ts';

// `import` would load all that node:http can give, an HTTP client of 50 ms among it.
const { createServer } = process.getBuiltinModule('node:http');

/** Without a byte for so long a connection is closed, whatever was half sent. */
const IDLE_MS = 60_000;

/** What a page says; 200 and plain text unless said otherwise. */
interface Page {
  readonly text: string;
  readonly status?: number;
  readonly contentType?: string;
}

/**
 * Health and metrics on a port of their own. To answer at all is to be alive; `isReady` says whether the node does what it
 * is there for: its broker is unfenced and holds the metadata.
 */
export function serveHttpPages(
  port: Pick<Port, 'serve'>,
  isReady: () => boolean,
  metrics: MetricsPages,
  logger: Logger,
): void {
  const pages: Readonly<Record<string, (url: string, response: ServerResponse) => Page | Promise<void>>> = {
    '/livez': () => ({ text: 'alive\n' }),
    '/readyz': () => (isReady() ? { text: 'ready\n' } : { text: 'not ready\n', status: 503 }),
    '/metrics': metrics.serve,
    '/metrics/cluster': metrics.serve,
  };
  const answer = async ({ url = '' }: IncomingMessage, response: ServerResponse): Promise<Page | undefined> => {
    const page = pages[url.replace(/[?#].*/, '')];
    if (page === undefined) return { text: `there are ${Object.keys(pages).join(', ')}\n`, status: 404 };
    try {
      return (await page(url, response)) ?? undefined;
    } catch (error) {
      logger.error('a page of http.listener failed', { url, reason: (error as Error).stack });
      return { text: 'this page failed; the log of the node says why\n', status: 500 };
    }
  };
  const server = createServer(async (request: IncomingMessage, response: ServerResponse) => {
    const page = await answer(request, response);
    if (page === undefined) return; // it has written itself
    const { text, status = 200, contentType = 'text/plain' } = page;
    response.writeHead(status, { 'content-type': contentType }).end(text);
  });
  server.timeout = IDLE_MS; // the server's other limits hold for ports that it listens on itself
  port.serve((socket) => server.emit('connection', socket));
}
