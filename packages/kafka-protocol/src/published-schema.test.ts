// Compares the message tables with Kafka's published schemas, given as one JSON object per line. The schemas are not
// part of this repository. If their folder is missing, the test reports that and is skipped.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ZERO_UUID } from '@moldau/core';
import { INT64_MAX } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { apis } from './apis.ts';
import { groupRecordTable, OWN_RECORD_IDS } from './group-record.ts';
import { metadataRecordTable } from './metadata-record-table.ts';
import { defaultOf, type Field, type Fields, isIn, isNullableIn } from './schema.ts';
import { transactionRecordTable } from './transaction-record.ts';

const folder = join(import.meta.dirname, '../../../../shared/kafka-protocol');
const present = existsSync(folder);
if (!present) console.warn(`NOT COMPARED with Kafka's published schemas: no ${folder}`);

interface PublishedField {
  readonly name: string;
  readonly type: string;
  readonly versions?: string;
  readonly nullableVersions?: string;
  readonly taggedVersions?: string;
  readonly tag?: number;
  readonly default?: string | number | boolean;
  readonly ignorable?: boolean;
  readonly fields?: readonly PublishedField[];
}

interface PublishedMessage {
  readonly apiKey: number;
  readonly type: string;
  readonly name: string;
  readonly validVersions: string;
  readonly flexibleVersions: string;
  readonly fields: readonly PublishedField[];
  readonly commonStructs?: readonly PublishedField[];
}

const published = present ? ['clients', 'metadata', 'group-coordinator'].flatMap(read) : [];

function read(file: string): PublishedMessage[] {
  const lines = readFileSync(join(folder, `${file}.jsonl`), 'utf8')
    .trim()
    .split('\n');
  return lines.map((line) => JSON.parse(line));
}

describe.skipIf(!present)("field by field as in Kafka's schemas", () => {
  test.each(Object.values(apis))('$name', (api) => {
    for (const [type, fields] of [
      ['request', api.request.fields],
      ['response', api.response.fields],
    ] as const) {
      const message = find(api.key, type);
      const [min, max] = range(message.validVersions);
      expect(api.versions).toEqual({ min, max });
      expect(api.flexibleFrom).toBe(flexibleFrom(message, min));
      for (let version = min; version <= max; version++) {
        expect(ours(fields, version)).toEqual(theirs(message.fields, message, version));
      }
    }
  });

  test.each(Object.entries(metadataRecordTable))('%s', (name, { id, version: newest, codec }) => {
    const message = find(id, 'metadata');
    expect([name, newest]).toEqual([message.name, range(message.validVersions)[1]]);
    for (let version = 0; version <= newest; version++) {
      expect(ours(codec.fields, version)).toEqual(theirs(message.fields, message, version));
    }
  });

  test.each(Object.entries(groupRecordTable).filter(([, { id }]) => id < OWN_RECORD_IDS))('%s', (name, kind) => {
    const key = find(kind.id, 'coordinator-key');
    const value = find(kind.id, 'coordinator-value');
    expect([`${name}Key`, kind.version]).toEqual([key.name, range(value.validVersions)[1]]);
    expect(ours(kind.key.fields, 0)).toEqual(theirs(key.fields, key, 0));
    for (let version = 0; version <= kind.version; version++)
      expect(ours(kind.value.fields, version)).toEqual(theirs(value.fields, value, version));
  });

  test('TransactionLog', () => {
    const [key, value] = read('transaction-coordinator') as [PublishedMessage, PublishedMessage];
    const kind = transactionRecordTable.TransactionLog;
    const { lastProducerEpoch, ...known } = kind.value.fields;
    expect(lastProducerEpoch.options.tag).toBe(4); // A future Kafka release defines this field.
    expect(kind.version).toBe(range(value.validVersions)[1]);
    expect(ours(kind.key.fields, 0)).toEqual(theirs(key.fields, key, 0));
    for (let version = 0; version <= kind.version; version++)
      expect(ours(known, version)).toEqual(theirs(value.fields, value, version));
  });

  test('no metadata record is missing', () => {
    const names = published.filter((message) => message.type === 'metadata').map((message) => message.name);
    expect(Object.keys(metadataRecordTable)).toEqual(names);
  });
});

function find(key: number, type: string): PublishedMessage {
  return published.find((message) => message.apiKey === key && message.type === type)!;
}

/** Parses a version range such as '3', '3+' or '3-7'. 'none' is the empty range. */
function range(text: string | undefined): [min: number, max: number] {
  const match = /^(\d+)(\+)?(?:-(\d+))?$/.exec(text ?? 'none');
  if (match === null) return [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  const min = Number(match[1]);
  return [min, match[2] ? Number.POSITIVE_INFINITY : Number(match[3] ?? min)];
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
