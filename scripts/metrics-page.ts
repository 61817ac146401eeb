import type { MetricDefinitions } from '../packages/server/src/metrics/table/definition.ts';
import { metricSections } from '../packages/server/src/metrics/table/metric-table.ts';

type Section = Exclude<keyof typeof metricSections, 'deprecated'>;

const SECTIONS: Readonly<Record<Section, readonly [title: string, introduction: string]>> = {
  broker: ['Broker', 'Every broker reports these.'],
  traffic: ['Topic traffic', 'Every broker reports these once without a label, and once for each topic.'],
  partition: ['Partitions', 'The leader of each partition reports these.'],
  quorum: ['Metadata quorum', 'Every node reports these.'],
  controller: ['Controller', 'Every controller reports these.'],
  activeController: [
    'Active controller',
    'Only the active controller reports these, so a sum over all nodes is correct.',
  ],
  requests: [
    'Requests, connections and quotas',
    'The [glossary](glossary.md) defines lanes and regions. A counter or histogram may appear only with its first event.',
  ],
  replication: ['Replication, groups and metadata', 'A node reports those that belong to its roles.'],
  storage: ['Storage', 'A counter or histogram appears with its first event.'],
  shares: [
    'Queues',
    'Each broker counts for the partitions that it leads. The lag of a [queue](../sdk/queues.md) is [on the cluster page](#offsets-and-consumer-lag).',
  ],
  remoteStorage: [
    'Tiered storage',
    'These exist while the cluster has a [tiered topic](../operations/tiered-storage.md).',
  ],
  mirrors: [
    'Mirrors',
    'These exist while the cluster has a [mirror](../operations/mirroring.md). Each broker reports the partitions that it leads.',
  ],
  process: ['Process', 'Every node reports these.'],
  cluster: ['Offsets and consumer lag', 'These are on `/metrics/cluster` of the active broker with the lowest id.'],
};

/** Returns docs/reference/metrics.md, written from the table that also gives a node its `# HELP` lines. */
export function metricsPage(): string {
  const sections = Object.entries(SECTIONS).flatMap(([section, [title, introduction]]) => [
    ...[`## ${title}`, '', introduction, ''],
    ...table('Description', metricSections[section as Section]),
  ]);
  return [
    '<!-- Generated from packages/server/src/metrics/table by `npm run generate`; change it there. -->',
    '# Metrics',
    '',
    'A node serves these metrics at `/metrics` on its HTTP port, except for [offsets and consumer lag](#offsets-and-consumer-lag).',
    "[Monitoring](../operations/monitoring.md) explains how to scrape them, and where they differ from Kafka's.",
    '',
    ...sections,
    '## Deprecated metrics',
    '',
    "These names or types break Prometheus' conventions. A node still exports them with their released types, units and labels.",
    'In the replacements, the label `door` is named `protocol`, and `way` is named `transport`.',
    '',
    ...table('Replacement', metricSections.deprecated),
  ].join('\n');
}

function table(lastColumn: string, metrics: MetricDefinitions): string[] {
  const code = (text: string) => `\`${text}\``;
  const rows = Object.entries(metrics).map(([name, { type, labels, help, replacedBy }]) => {
    const text = replacedBy === undefined ? help.replace(/\b__\w+|\bmin\.insync\.replicas/g, code) : code(replacedBy);
    return `| ${code(name)} | ${type} | ${labels.map(code).join(', ')} | ${text} |`;
  });
  return [`| Name | Type | Labels | ${lastColumn} |`, '|---|---|---|---|', ...rows, ''];
}
