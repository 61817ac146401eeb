import { deepStrictEqual } from 'node:assert';
import { ZERO_UUID } from '@moldau/core';
import { INT64_MAX } from '@moldau/records';
import { apis } from '../../packages/kafka-protocol/src/apis.ts';
import { groupRecordTable, OWN_RECORD_IDS } from '../../packages/kafka-protocol/src/group-record.ts';
import { metadataRecordTable } from '../../packages/kafka-protocol/src/metadata-record-table.ts';
import { defaultOf, type Field, type Fields, isIn, isNullableIn } from '../../packages/kafka-protocol/src/schema.ts';
import { transactionRecordTable } from '../../packages/kafka-protocol/src/transaction-record.ts';
import { java } from '../kit/clients/java.ts';
import {
  type PublishedField,
  type PublishedMessage,
  publishedMessages,
  range,
} from '../kit/clients/published-messages.ts';
import type { ConformanceTest } from './conformance-test.ts';

type Published = readonly PublishedMessage[];

/** Each comparison returns the number of messages that it has compared. */
const comparisons: Readonly<Record<string, (published: Published) => number>> = {
  'kafka-clients': compareApis,
  'kafka-metadata': compareMetadataRecords,
  'kafka-group-coordinator': compareGroupRecords,
  'kafka-transaction-coordinator': compareTransactionRecord,
};

/** Compares the message tables, field by field, with the definitions in Kafka's jars. */
export const publishedSchemas: ConformanceTest = {
  name: 'schemas',
  install: () => java.install(),
  async begin() {
    const steps = Object.entries(comparisons).map(([artifact, compare]) => ({
      scenario: `compare with ${artifact}`,
      apis: [],
      run: async () => `${compare(await publishedMessages(artifact))} compared`,
    }));
    return { steps, end: async () => {} };
  },
};

function compareApis(published: Published): number {
  for (const api of Object.values(apis))
    for (const type of ['request', 'response'] as const) {
      const message = find(published, api.key, type);
      const [min, max] = range(message.validVersions);
      assertSame(message.name, [api.versions, api.flexibleFrom], [{ min, max }, flexibleFrom(message, min)]);
      compareFields(api[type].fields, message, min, max);
    }
  return Object.keys(apis).length;
}

function compareMetadataRecords(published: Published): number {
  const names = published.filter(({ type }) => type === 'metadata').map(({ name }) => name);
  assertSame('the metadata records', Object.keys(metadataRecordTable), names);
  for (const [name, { id, version, codec }] of Object.entries(metadataRecordTable)) {
    const message = find(published, id, 'metadata');
    assertSame(name, [name, version], [message.name, range(message.validVersions)[1]]);
    compareFields(codec.fields, message, 0, version);
  }
  return names.length;
}

function compareGroupRecords(published: Published): number {
  const kinds = Object.entries(groupRecordTable).filter(([, { id }]) => id < OWN_RECORD_IDS);
  for (const [name, { id, version, key, value }] of kinds)
    compareRecord(published, { name, id, version, key: key.fields, value: value.fields });
  return kinds.length;
}

function compareTransactionRecord(published: Published): number {
  const { id, version, key, value } = transactionRecordTable.TransactionLog;
  const { lastProducerEpoch, ...known } = value.fields;
  assertSame('the tag of lastProducerEpoch', lastProducerEpoch.options.tag, 4); // A future Kafka release defines this field.
  compareRecord(published, { name: 'TransactionLog', id, version, key: key.fields, value: known });
  return 1;
}

function compareRecord(
  published: Published,
  own: { name: string; id: number; version: number; key: Fields; value: Fields },
): void {
  const key = find(published, own.id, 'coordinator-key');
  const value = find(published, own.id, 'coordinator-value');
  assertSame(own.name, [`${own.name}Key`, own.version], [key.name, range(value.validVersions)[1]]);
  compareFields(own.key, key, 0, 0);
  compareFields(own.value, value, 0, own.version);
}

function compareFields(fields: Fields, message: PublishedMessage, min: number, max: number): void {
  for (let version = min; version <= max; version++)
    assertSame(`${message.name} version ${version}`, ours(fields, version), theirs(message.fields, message, version));
}

function assertSame(what: string, own: unknown, kafkas: unknown): void {
  try {
    deepStrictEqual(own, kafkas);
  } catch (error) {
    throw new Error(`${what}: ${(error as Error).message}`);
  }
}

function find(published: Published, key: number, type: string): PublishedMessage {
  const found = published.find((message) => message.apiKey === key && message.type === type);
  if (found === undefined) throw new Error(`Kafka defines no ${type} with the key ${key}`);
  return found;
}

function within(version: number, text: string | undefined): boolean {
  const [min, max] = range(text);
  return version >= min && version <= max;
}

function flexibleFrom(message: PublishedMessage, oldest: number): number | undefined {
  return message.flexibleVersions === 'none' ? undefined : Math.max(range(message.flexibleVersions)[0], oldest);
}

/**
 * Lists the fields to compare, one per line, with nested fields under their parent. Tags from 1000 are Moldau's own.
 */
function ours(fields: Fields, version: number): string[] {
  return Object.entries(fields).flatMap(([name, field]) => {
    const { tag, ignorable = false } = field.options;
    if (!isIn(field, version) || (tag ?? 0) >= 1000) return [];
    const struct = field.kind === 'array' ? field.item! : field;
    const inner = struct.fields === undefined ? [] : ours(struct.fields, version);
    const line = describeField(name, typeName(field), isNullableIn(field, version), tag, defaultOf(field), ignorable);
    return [line, ...inner.map((inside) => `${name}.${inside}`)];
  });
}

function typeName(field: Field): string {
  return field.kind === 'array' ? `[]${field.item!.kind}` : field.kind;
}

function theirs(fields: readonly PublishedField[], message: PublishedMessage, version: number): string[] {
  return fields.flatMap((field) => {
    if (!within(version, field.versions ?? field.taggedVersions)) return [];
    const name = field.name.charAt(0).toLowerCase() + field.name.slice(1);
    const type = field.type.replace(/[A-Z]\w*$/, 'struct');
    const shared = message.commonStructs?.find((struct) => struct.name === field.type.replace('[]', ''));
    const inner = theirs(field.fields ?? shared?.fields ?? [], message, version);
    const tag = within(version, field.taggedVersions) ? field.tag : undefined;
    const nullable = within(version, field.nullableVersions);
    const line = describeField(name, type, nullable, tag, defaultValue(field, type), field.ignorable ?? false);
    return [line, ...inner.map((inside) => `${name}.${inside}`)];
  });
}

function defaultValue(field: PublishedField, type: string): unknown {
  const text = field.default === undefined ? undefined : String(field.default);
  if (text === 'null') return null;
  if (type === 'string') return text ?? '';
  if (type === 'bool') return text === 'true';
  if (type === 'uuid') return ZERO_UUID;
  if (type.startsWith('[]') || type === 'bytes' || type === 'records') return [];
  return text === '9223372036854775807' ? INT64_MAX : Number(text ?? 0);
}

function describeField(
  name: string,
  type: string,
  nullable: boolean,
  tag: number | undefined,
  standard: unknown,
  ignorable: boolean,
): string {
  const value =
    type === 'struct' && standard !== null ? 'a struct' : JSON.stringify(Buffer.isBuffer(standard) ? [] : standard);
  return `${name}: ${type}${nullable ? ' or null' : ''}, tag ${tag}, else ${value}, ${ignorable ? 'ignorable' : 'needed'}`;
}
