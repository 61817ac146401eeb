import type { ServerResponse } from 'node:http';
import { totalLength } from '@moldau/core';
import type { MoldauNode } from '../../node.ts';
import type { ProcessMetrics } from '../process/process-metrics.ts';
import type { MetricsWriter, WrittenPage } from './metrics-writer.ts';

/** The limit on concurrent scrapes of each page. A page stays in memory until the client has read it. */
const PAGES_MAX = 8;

/** Serves `/metrics` and `/metrics/cluster`. The writer is loaded with the first scrape. */
export class MetricsPages {
  readonly #metrics: ProcessMetrics;
  readonly #node: () => MoldauNode | undefined;
  readonly #open = { node: 0, cluster: 0 };
  #writer: Promise<MetricsWriter> | undefined;

  /** `node` returns undefined while the node starts. */
  constructor(metrics: ProcessMetrics, node: () => MoldauNode | undefined) {
    this.#metrics = metrics;
    this.#node = node;
  }

  /** Writes the whole response. If the promise rejects, nothing was written. */
  readonly serve = async (url: string, response: ServerResponse): Promise<void> => {
    const [, path, query] = /^([^?#]*)\??([^#]*)/.exec(url)!;
    const kind = path === '/metrics/cluster' ? 'cluster' : 'node';
    if (this.#open[kind] >= PAGES_MAX) {
      response.writeHead(429, { 'content-type': 'text/plain', 'retry-after': '1' });
      response.end(`${PAGES_MAX} scrapes of this page are in progress; retry in a second\n`);
      return;
    }
    this.#open[kind]++;
    const closed = new Promise<void>((resolve) => (response.destroyed ? resolve() : response.once('close', resolve)));
    try {
      const { status, contentType, parts } = await this.#write(kind, new URLSearchParams(query));
      const length = totalLength(parts);
      response.writeHead(status, {
        'content-type': contentType,
        'content-length': length,
        'x-content-type-options': 'nosniff',
      });
      for (const part of parts) response.write(part);
      response.end();
      await closed;
    } finally {
      this.#open[kind]--;
    }
  };

  async #write(kind: 'node' | 'cluster', query: URLSearchParams): Promise<WrittenPage> {
    this.#writer ??= import('./metrics-writer.ts').then(({ MetricsWriter }) => new MetricsWriter(this.#metrics));
    const writer = await this.#writer;
    return await (kind === 'node' ? writer.nodePage(this.#node()) : writer.clusterPage(this.#node(), query));
  }
}
