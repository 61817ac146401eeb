import { apiByKey, apis } from '@moldau/kafka-protocol';
import type { Comparison } from './compare-api.ts';
import { knownDifferences } from './known-differences.ts';
import { abilities, chosenDefaults, chosenDifferences, varyingFields, wordings } from './varying-fields.ts';

export interface VersionRange {
  readonly minVersion: number;
  readonly maxVersion: number;
}

export type Served = ReadonlyMap<number, VersionRange>;

const CELL_MAX = 60;

/** Returns undefined for a difference that is not in the list of known differences. */
export function reasonOf({ api, question }: Comparison): string | undefined {
  return knownDifferences[api]?.[question];
}

/** Returns the name of the case, with a note if it ran after a restart. */
export function occasionOf({ question, afterRestart }: Comparison): string {
  return afterRestart ? `${question}, after a restart` : question;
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
      occasionOf(comparison),
      path,
      cell(kafka),
      cell(moldau),
      reasonOf(comparison) ?? '**not explained yet**',
    ];
  });
  return `# What we speak of the Kafka protocol

\`npm run differential\` writes this page. It asks Moldau and Apache Kafka ${kafkaVersion}, two nodes each, the same in every version of
every API, byte for byte but for ids, and compares the answers field by field: ${comparisons.length} compared, ${differing.length} differ.
What tells of leader epochs is asked again after a restart, and a wait where Kafka answers at once is a difference, too.

## APIs and versions

${table(['key', 'API', 'Moldau', `Apache Kafka ${kafkaVersion}`, 'compared', 'differ'], apiRows)}
Apache Kafka alone serves ${missing.map(nameOf).join(', ')}.

## Differences

${table(['request', 'what is special about it', 'first field', 'Apache Kafka', 'Moldau', 'why'], differenceRows)}
What differs by nature in every version is asked in the newest one only.

A batch of more than 1,000,000 records is refused with MESSAGE_TOO_LARGE, however few bytes it has: whoever reads it has to
unpack them all. Kafka has no such bound; its producer, like ours, splits a batch after this error and sends it in parts.

## What is not compared

Of these fields only whether there is a value:

${table(
  ['field', 'why'],
  Object.entries(varyingFields).map(([field, why]) => [`\`${field}\``, why]),
)}
Of ${wordings.map((field) => `\`${field}\``).join(', ')} the words; of ${Object.keys(abilities)
    .map((field) => `\`${field}\``)
    .join(', ')} the entries that only one of the two has.
AddPartitionsToTxn is left out of that list too: from version 4 on only the brokers of Apache Kafka ask it.

${Object.entries(chosenDifferences)
  .map(([field, why]) => `\`${field}\`: ${why}.`)
  .join('\n')}

${Object.entries(chosenDefaults)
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
