import { apiByKey, apis } from '@moldau/kafka-protocol';
import {
  capabilities,
  intendedDefaults,
  intendedDifferences,
  textFields,
  varyingFields,
} from '../kit/protocol/varying-fields.ts';
import type { Comparison } from './compare-api.ts';
import { knownDifferences } from './known-differences.ts';

export interface VersionRange {
  readonly minVersion: number;
  readonly maxVersion: number;
}

export type Served = ReadonlyMap<number, VersionRange>;

const CELL_MAX = 60;

/** Returns undefined for a difference that is not in the list of known differences. */
export function reasonOf({ api, question: name }: Comparison): string | undefined {
  return knownDifferences[api]?.[name];
}

/** Returns the name of the case, with a note if it ran after a restart. */
export function caseNameOf({ question: name, afterRestart }: Comparison): string {
  return afterRestart ? `${name}, after a restart` : name;
}

/** Returns docs/reference/kafka-protocol.md: the supported API versions, and every difference with its reason. */
export function supportPage(
  kafkaVersion: string,
  served: { readonly kafka: Served; readonly moldau: Served },
  comparisons: readonly Comparison[],
): string {
  const differing = comparisons.filter(({ differences }) => differences.length > 0);
  const apiRows = Array.from(served.moldau.keys())
    .sort((a, b) => a - b)
    .map((key) => {
      const { name } = apiByKey(key)!;
      const of = (all: readonly Comparison[]) => String(all.filter(({ api }) => apis[api].key === key).length);
      return [
        String(key),
        name,
        range(served.moldau.get(key)),
        range(served.kafka.get(key)),
        of(comparisons),
        of(differing),
      ];
    });
  const missing = [...served.kafka.keys()].filter((key) => !served.moldau.has(key));
  const differenceRows = differing.map((comparison) => {
    const { api, version, differences } = comparison;
    const { path, kafka, moldau } = differences[0]!;
    return [
      `${apis[api].name} ${version}`,
      caseNameOf(comparison),
      path,
      cell(kafka),
      cell(moldau),
      reasonOf(comparison) ?? '**not explained yet**',
    ];
  });
  return `# Kafka protocol

\`npm run differential\` generates this page. It sends the same requests to Moldau and to Apache Kafka ${kafkaVersion}, each with two nodes, in
every version of every API, and compares the responses field by field. Of ${comparisons.length} responses, ${differing.length} differ. The APIs that report leader
epochs are compared again after a restart. It also counts as a difference when one broker waits and the other responds at once.

## APIs and versions

${table(['Key', 'API', 'Moldau', `Apache Kafka ${kafkaVersion}`, 'Compared', 'Different'], apiRows)}
Only Apache Kafka supports the API keys ${missing.map(nameOf).join(', ')}.

## Differences

${table(['Request', 'Case', 'First differing field', 'Apache Kafka', 'Moldau', 'Reason'], differenceRows)}
Most cases that would differ in every version are sent only in the newest one.

Moldau rejects a batch of more than 1,000,000 records with MESSAGE_TOO_LARGE, however small it is, because every consumer would have
to decode them all. Kafka has no such limit. After this error, the Java producer and Moldau's SDK split the batch and send the parts.

These differences of share groups show only over several requests. A heartbeat with an older member epoch is accepted. An accept or a reject
of a finished record always succeeds, and a release or a renewal of one always fails with INVALID_RECORD_STATE. Transaction markers are never
acquired, and acquired ranges are not split by \`BatchSize\`. A record whose deliveries were lost twice is delivered alone.

## What is not compared

For these fields, only the presence of a value is compared:

${table(
  ['Field', 'Reason'],
  Object.entries(varyingFields).map(([field, why]) => [`\`${field}\``, why]),
)}
The text of ${textFields.map((field) => `\`${field}\``).join(', ')} is not compared. In ${Object.keys(capabilities)
    .map((field) => `\`${field}\``)
    .join(', ')}, entries that only one broker has are ignored.
The ApiVersions entry of AddPartitionsToTxn is ignored too, because only Kafka brokers send its versions 4 and later.

${Object.entries(intendedDifferences)
  .map(([field, why]) => `\`${field}\`: ${why}.`)
  .join('\n')}

${Object.entries(intendedDefaults)
  .map(([setting, why]) => `The default of \`${setting}\`: ${why}.`)
  .join('\n')}
`;
}

function nameOf(key: number): string {
  const name: string | undefined = apiByKey(key)?.name;
  return name === undefined ? String(key) : `${name} (${key})`;
}

function range(versions: VersionRange | undefined): string {
  return versions === undefined ? '-' : `${versions.minVersion}-${versions.maxVersion}`;
}

function cell(value: unknown): string {
  const text = JSON.stringify(value) ?? '';
  const short = text.length > CELL_MAX ? `${text.slice(0, CELL_MAX)}…` : text;
  return `\`${short.replaceAll('|', '\\|')}\``;
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |\n`).join('');
}
