import { setImmediate as pause } from 'node:timers/promises';
import { type DiskSpace, PatternSyntaxError } from '@moldau/core';
import { brokerFamilies } from '../../metrics/broker-families.ts';
import { clusterFamilies, reportingBroker } from '../../metrics/cluster-families.ts';
import { CONTENT_TYPE, slicesOf } from '../../metrics/exposition.ts';
import { type Family, family } from '../../metrics/family.ts';
import { LabelFilter } from '../../metrics/label-filter.ts';
import { controllerFamilies, type QuorumRates, quorumFamilies, quorumRates } from '../../metrics/quorum-families.ts';
import { withReplacements } from '../../metrics/renamed-families.ts';
import type { MoldauNode } from '../../node.ts';
import { systemClock } from '../process/clock.ts';
import { processFamilies } from '../process/process-families.ts';
import type { ProcessMetrics } from '../process/process-metrics.ts';

export interface WrittenPage {
  readonly status: number;
  readonly contentType: string;
  readonly parts: readonly Buffer[];
}

/** Renders the Prometheus pages, one slice per event-loop iteration. `node` is undefined while the node starts. */
export class MetricsWriter {
  readonly #metrics: ProcessMetrics;
  #rates: QuorumRates | undefined;

  constructor(metrics: ProcessMetrics) {
    this.#metrics = metrics;
  }

  async nodePage(node: MoldauNode | undefined): Promise<WrittenPage> {
    const disk = node && (await new Promise<DiskSpace | undefined>((resolve) => node.stats.disk(resolve)));
    return await render(this.#nodeFamilies(node, disk));
  }

  /** Only one broker reports the cluster metrics, so that each series exists once however many nodes are scraped. */
  async clusterPage(node: MoldauNode | undefined, query: URLSearchParams): Promise<WrittenPage> {
    const filters = filtersOf(query);
    if (typeof filters === 'string') return oneLine(400, filters);
    const reporter = node && reportingBroker(node.loader.image);
    if (node === undefined || reporter === undefined)
      return oneLine(200, '# no broker is active, as far as this node knows');
    if (reporter !== node.identity.nodeId) return oneLine(200, `# broker ${reporter} reports the cluster metrics`);
    if (node.broker?.state !== 'active' && node.broker?.state !== 'leaving')
      return oneLine(200, '# this broker is not active');
    const { image } = node.loader;
    const topics = await filters.topic.select(image.topics.values(), ({ name }) => name, pause);
    const names = topics.length === image.topics.size ? undefined : topics.map(({ name }) => name);
    const [all, offsets] = await Promise.all([node.stats.groups({ partitions: true }), node.stats.offsets(names)]);
    const groups = await filters.group.select(all.groups, ({ group }) => group, pause);
    return await render(clusterFamilies({ image, topics, offsets, groups, missing: all.missing }));
  }

  *#nodeFamilies(node: MoldauNode | undefined, disk: DiskSpace | undefined): Generator<Family> {
    yield* withReplacements(this.#metrics.families());
    yield* processFamilies(this.#metrics);
    if (node === undefined) return;
    yield family('moldau_disk_total_bytes', disk?.total ?? []);
    yield family('moldau_disk_usable_bytes', disk?.usable ?? []);
    this.#rates ??= quorumRates(node.quorum.activity, systemClock);
    yield* quorumFamilies(node, this.#rates);
    yield* controllerFamilies(node);
    if (node.broker !== undefined) yield* brokerFamilies(node.broker, this.#metrics, disk);
  }
}

/** Returns the filters, or an error message. */
function filtersOf(query: URLSearchParams): Record<'topic' | 'group', LabelFilter> | string {
  const filters = { topic: new LabelFilter(null), group: new LabelFilter(null) };
  for (const name of ['topic', 'group'] as const) {
    if (query.getAll(name).length > 1) return `?${name}= is given twice; join the patterns with |`;
    try {
      filters[name] = new LabelFilter(query.get(name));
    } catch (error) {
      if (!(error instanceof PatternSyntaxError)) throw error;
      return `?${name}= cannot be used: ${error.message}; give a pattern in RE2's syntax, such as ^orders`;
    }
  }
  return filters;
}

async function render(families: Iterable<Family>): Promise<WrittenPage> {
  const parts: Buffer[] = [];
  for (const slice of slicesOf(families)) {
    parts.push(Buffer.from(slice));
    await pause();
  }
  return { status: 200, contentType: CONTENT_TYPE, parts };
}

function oneLine(status: number, line: string): WrittenPage {
  return { status, contentType: CONTENT_TYPE, parts: [Buffer.from(`${line}\n`)] };
}
