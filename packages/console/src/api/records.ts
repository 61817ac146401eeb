import { Errors, errorInfo, MoldauError } from '@moldau/core';
import type { TopicImage } from '@moldau/metadata';
import type { DeletedRecords } from '@moldau/operations';
import { HttpError, invalidRequest, rowError, toHttpError } from '@moldau/operations';
import { murmur2 } from '@moldau/records';
import { topicNamed } from '../cache/visible-cluster.ts';
import { acquireSlot } from '../concurrency-slots.ts';
import { REQUEST_TIMEOUT_MS, sendKafkaRequest } from '../forwarding.ts';
import { followRecords } from '../records/follow-records.ts';
import { keyBytes } from '../records/key-search.ts';
import { RecordSearch, type SearchPlan } from '../records/record-search.ts';
import { readStart, type Start } from '../records/search-start.ts';
import type { Match, ScanTask, Sieve } from '../records/sift.ts';
import { TopicReader } from '../records/topic-reader.ts';
import { JSON_TYPE } from './long-json.ts';
import {
  flag,
  list,
  longText,
  object,
  oneOf,
  optional,
  type Reader,
  readBody,
  readQuery,
  text,
  typed,
  whole,
} from './read-json.ts';
import type { RequestContext, Route } from './route.ts';
import { StreamedBody } from './streamed-body.ts';

const LIMIT = 50;
export const LIMIT_MAX = 10_000;
const PROGRESS_MS = 250;
const PIECE_BYTES = 256 * 1024;

const offset = whole(0, Number.MAX_SAFE_INTEGER);
const partition: Reader<number | 'all'> = (value, name) => (value === 'all' ? value : whole(0)(value, name));

const formatFields = {
  as: optional(oneOf('auto', 'json', 'text', 'hex', 'msgpack', 'avro', 'protobuf')),
  schema: optional(longText),
  message: optional(text),
  keyAs: optional(oneOf('text', 'int32', 'int64', 'hex', 'avro')),
  keySchema: optional(longText),
  logicalTypes: flag,
};
/** A filter cannot work on the notation `exact`, so only a single record has it. */
const recordFields = { ...formatFields, exact: flag };
/** The fields that search and redrive requests share. */
export const sieveFields = {
  from: optional(longText),
  partition: optional(partition),
  key: optional(text),
  where: optional(text),
  ...formatFields,
};
const searchFields = { ...sieveFields, limit: optional(whole(1, LIMIT_MAX)), follow: flag, whole: flag };
const TEXTS = ['from', 'key', 'where', 'schema', 'message', 'keySchema'];

type Given = { readonly [Name in keyof typeof sieveFields]?: ReturnType<(typeof sieveFields)[Name]> } & {
  readonly exact?: boolean;
};

const needs = ['read', 'topic'] as const;
const ONE = 'topics/:topic/records/:partition/:offset';

// biome-ignore format: a line for each route
export const recordRoutes: readonly Route[] = [
  { method: 'GET', path: 'topics/:topic/records', needs, handle: (context) => search(context, readQuery(context.query, searchFields, TEXTS)) },
  { method: 'POST', path: 'topics/:topic/search', needs, changesNothing: true, handle: (context) => search(context, readBody(context.body, searchFields)) },
  { method: 'GET', path: ONE, needs, handle: (context) => line(context, readQuery(context.query, recordFields, TEXTS)) },
  { method: 'POST', path: ONE, needs, changesNothing: true, handle: (context) => line(context, readBody(context.body, recordFields)) },
  { method: 'GET', path: `${ONE}/key`, needs, handle: (context) => download(context, 'key') },
  { method: 'GET', path: `${ONE}/value`, needs, handle: (context) => download(context, 'value') },
  { method: 'DELETE', path: 'topics/:topic/records', needs: ['delete', 'topic'], handle: deleteRecords },
];

export function sieveOf(topic: string, given: Given): Sieve {
  const { key, keyAs = 'text', keySchema, where, as = 'auto', schema, message, logicalTypes = false } = given;
  if (keySchema?.trim() && keyAs !== 'avro')
    throw invalidRequest('keySchema applies to Avro keys only', 'set keyAs to avro');
  return {
    topic,
    key,
    keyAs,
    keySchema: keySchema?.trim() || undefined,
    where: where?.trim() || undefined,
    as,
    logicalTypes: given.exact ? 'exact' : logicalTypes,
    schema: schema?.trim() || undefined,
    message: message || undefined,
  };
}

/** Selects the partitions to search: the named one, else those of a continued search, else the key's, else all. */
export function partitionsOf(
  topic: TopicImage,
  { partition: named, key, keyAs = 'text' }: Given,
  start: Start,
): number[] {
  const count = topic.partitions.length;
  const bytes = key === undefined ? undefined : keyBytes(key, keyAs);
  if (typeof named === 'number') return [existing(topic, named)];
  if ('offsets' in start) return Array.from(start.offsets.keys(), (each) => existing(topic, each));
  if (bytes !== undefined && named !== 'all') return [(murmur2(bytes) & 0x7fffffff) % count];
  return [...Array(count).keys()];
}

export function existing({ name, partitions }: TopicImage, wanted: number): number {
  if (wanted >= 0 && wanted < partitions.length) return wanted;
  const what = `${name} has no partition ${wanted}, only 0 to ${partitions.length - 1}`;
  throw new HttpError(404, 'UNKNOWN_TOPIC_OR_PARTITION', what);
}

async function search(
  context: RequestContext,
  given: Given & { limit: number | undefined; follow: boolean; whole: boolean },
): Promise<StreamedBody> {
  const { node, params, signal } = context;
  const sieve = sieveOf(params.topic!, given);
  const reader = new TopicReader(context, sieve);
  const start = readStart(given.from ?? 'newest', node.clock.wall());
  const partitions = partitionsOf(reader.topic, given, start);
  const plan: SearchPlan = { start, partitions, limit: given.limit ?? LIMIT, extent: given.whole ? 'whole' : 'list' };
  acquireSlot(node, given.follow ? 'streams' : 'searches', signal);
  await reader.checkSieve();
  const isSieved = sieve.key !== undefined || sieve.where !== undefined;
  const lines = given.follow ? followRecords(context, reader, plan, isSieved) : searchLines(context, reader, plan);
  return new StreamedBody({ 'content-type': 'application/x-ndjson', 'x-accel-buffering': 'no' }, withErrorLine(lines));
}

async function* searchLines(
  { node: { clock } }: RequestContext,
  reader: TopicReader,
  plan: SearchPlan,
): AsyncGenerator<string, void> {
  const found = await RecordSearch.begin(reader, plan, clock);
  const progress = () => `${JSON.stringify({ progress: found.progress })}\n`;
  let reportedAt = clock.now();
  for await (const matches of found.rounds()) {
    yield* inPieces(matches);
    if (found.ended !== undefined || clock.now() - reportedAt < PROGRESS_MS) continue;
    reportedAt = clock.now();
    yield progress();
  }
  yield `${progress()}${JSON.stringify({ next: found.next, ended: found.ended })}\n`;
}

function* inPieces(matches: readonly Match[]): Generator<string, void> {
  let piece = '';
  for (const { line } of matches) {
    piece += `${line}\n`;
    if (piece.length < PIECE_BYTES) continue;
    yield piece;
    piece = '';
  }
  if (piece !== '') yield piece;
}

/** Reports an error as the last line if the response has already started. */
async function* withErrorLine(lines: AsyncIterable<string>): AsyncGenerator<string, void> {
  let hasBegun = false;
  try {
    for await (const piece of lines) {
      hasBegun = true;
      yield piece;
    }
  } catch (error) {
    const httpError = hasBegun ? toHttpError(error) : undefined;
    if (httpError === undefined) throw error;
    yield `${JSON.stringify({ error: httpError.failure })}\n`;
  }
}

async function oneRecord(context: RequestContext, given: Given, extent: ScanTask['extent']): Promise<Match> {
  const { node, params, signal } = context;
  const reader = new TopicReader(context, sieveOf(params.topic!, given));
  const wanted = existing(reader.topic, whole(0)(typed(params.partition!), 'the partition'));
  const from = offset(typed(params.offset!), 'the offset');
  acquireSlot(node, 'reads of single records', signal);
  for (const deadline = node.clock.now() + 2 * REQUEST_TIMEOUT_MS; node.clock.now() < deadline;) {
    const [read] = await reader.read([{ partition: wanted, from, to: from + 1 }], { take: 1, keep: 'first', extent });
    if (read?.matches[0] !== undefined) return read.matches[0];
    if (read === undefined || (read.next === from && from < read.end)) continue;
    const why =
      from < read.end
        ? 'it was deleted, compacted away or aborted, or is a marker'
        : `the committed records end at offset ${read.end}`;
    throw new HttpError(404, 'NO_RECORD', `${params.topic}-${wanted} has no record at offset ${from}`, why);
  }
  throw new HttpError(
    429,
    'THROTTLED',
    'the leader returned no records',
    'a quota may be throttling the fetch, or the object store of a tiered topic may be failing',
    'try again',
  );
}

async function line(context: RequestContext, given: Given): Promise<StreamedBody> {
  const found = await oneRecord(context, given, 'one');
  async function* whole() {
    yield `${found.line}\n`;
  }
  return new StreamedBody(JSON_TYPE, whole());
}

async function download(context: RequestContext, part: 'key' | 'value'): Promise<StreamedBody> {
  const { bytes, offset: at } = await oneRecord(context, {}, part);
  if (bytes === null || bytes === undefined)
    throw new HttpError(404, 'NO_RECORD', `the ${part} of this record is null`);
  async function* pieces(all: Uint8Array) {
    for (let from = 0; from < all.length; from += PIECE_BYTES) yield all.subarray(from, from + PIECE_BYTES);
  }
  const name = `${context.params.topic}-${Number(context.params.partition)}-${at}.${part}`;
  const headers = { 'content-type': 'application/octet-stream', 'content-length': String(bytes.length) };
  return new StreamedBody({ ...headers, 'content-disposition': `attachment; filename="${name}"` }, pieces(bytes));
}

/**
 * Converts a DeleteRecords error code, which comes without a message. POLICY_VIOLATION always means a compacted topic.
 */
function deletionError(errorCode: number, partition: string): MoldauError | HttpError | undefined {
  if (errorCode === Errors.NONE) return undefined;
  if (errorCode !== Errors.POLICY_VIOLATION) return new MoldauError(errorInfo(errorCode).name, partition);
  const why = "the topic's cleanup.policy is compact, which keeps the last record of each key";
  const remedy = 'send a tombstone for each key, or set cleanup.policy=compact,delete, which also turns on retention';
  return new HttpError(400, 'POLICY_VIOLATION', `cannot delete records of ${partition}`, why, remedy);
}

async function deleteRecords({ node, user, params, body }: RequestContext): Promise<DeletedRecords> {
  const given = readBody(body, {
    partitions: list(object({ partition: whole(0), before: whole(-1, Number.MAX_SAFE_INTEGER) })),
  });
  const topic = topicNamed(node, params.topic!);
  const byLeader = Map.groupBy(given.partitions, (each) => topic.partitions[existing(topic, each.partition)]!.leader);
  const row = (index: number, logStartOffset: number, error: MoldauError | HttpError | undefined) => {
    return { topic: topic.name, partition: index, logStartOffset, ...rowError(error) };
  };
  const responses = Array.from(byLeader, async ([leader, its]) => {
    const partitions = its.map((each) => ({ partitionIndex: each.partition, offset: each.before }));
    const request = { topics: [{ name: topic.name, partitions }], timeoutMs: REQUEST_TIMEOUT_MS / 2 };
    try {
      if (leader < 0) throw new MoldauError('LEADER_NOT_AVAILABLE', `deleting records of ${topic.name}`);
      const { topics } = await sendKafkaRequest(node, user, leader, 'deleteRecords', request);
      return topics[0]!.partitions.map(({ partitionIndex: index, lowWatermark, errorCode }) =>
        row(index, lowWatermark, deletionError(errorCode, `${topic.name}-${index}`)),
      );
    } catch (error) {
      const httpError = toHttpError(error);
      if (httpError === undefined) throw error;
      return its.map((each) => row(each.partition, -1, httpError));
    }
  });
  if (responses.length === 0)
    throw invalidRequest('the request to delete records names no partition', 'list at least one in "partitions"');
  return { partitions: (await Promise.all(responses)).flat().sort((one, other) => one.partition - other.partition) };
}
