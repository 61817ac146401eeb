import type { ConsumerRecord, Producer, ProducerRecord } from '@moldau/client';
import type { MoldauError } from '@moldau/core';
import { describeOmission, originOf, redrivenRecord } from '@moldau/core';
import { JsonLines } from '@moldau/core/text';
import type { JsonBytes, Produced, RecordLine, Redriven } from '@moldau/operations';
import { fromJson, HttpError, invalidRequest, parseJsonRecord, rowError, toHttpError } from '@moldau/operations';
import { topicNamed } from '../cache/visible-cluster.ts';
import { acquireSlot } from '../concurrency-slots.ts';
import { REQUEST_TIMEOUT_MS } from '../forwarding.ts';
import { bytesWithinQuota, waitForProducerQuota } from '../producer-quota.ts';
import { RecordSearch } from '../records/record-search.ts';
import { readStart } from '../records/search-start.ts';
import { TopicReader } from '../records/topic-reader.ts';
import { slicerOf } from '../time-slicer.ts';
import { longJson } from './long-json.ts';
import { flag, optional, readBody, text, typed, utf8 } from './read-json.ts';
import { existing, LIMIT_MAX, partitionsOf, sieveFields, sieveOf } from './records.ts';
import type { RequestContext, Route } from './route.ts';
import { encodeRecords } from './schemas.ts';

type DeadLetter = Pick<ConsumerRecord, 'key' | 'value' | 'headers'> & Pick<RecordLine, 'partition' | 'offset'>;

/** The producer's request size limit. It is high, so that the topic's own limit is the one that applies. */
const REQUEST_BYTES_MAX = 128 * 1024 * 1024;
const REDRIVE_LENGTH_MAX = 32 * 1024 * 1024;

export const produceRoutes: readonly Route[] = [
  { method: 'POST', path: 'topics/:topic/records', needs: ['write', 'topic'], takesRecords: true, handle: produce },
  { method: 'POST', path: 'redrive', needs: 'own', handle: redrive },
];

async function produce(context: RequestContext): Promise<unknown> {
  const { node, params, query, body } = context;
  const topic = topicNamed(node, params.topic!);
  const records: ProducerRecord[] = [];
  const lineNumbers: number[] = [];
  await slicerOf(node).each(linesOf(body), ([number, line]) => {
    if (records.length === LIMIT_MAX)
      throw new HttpError(
        413,
        'TOO_LARGE',
        `the request has more than ${LIMIT_MAX} records`,
        'nothing was sent',
        'send fewer at once',
      );
    try {
      const record = parseJsonRecord(line, node.clock.wall());
      if (record.partition !== undefined) existing(topic, record.partition);
      records.push({ ...record, topic: topic.name });
      lineNumbers.push(number);
    } catch (error) {
      const what = `line ${number}: ${(error as Error).message}`;
      const isArray = records.length === 0 && /^\s*\[/.test(body.toString('utf8', 0, 100));
      const remedy = isArray ? "convert an array to one record per line with jq -c '.[]'" : undefined;
      throw new HttpError(400, 'INVALID_RECORD', what, 'nothing was sent', remedy);
    }
  });
  if (records.length === 0)
    throw invalidRequest('the body has no records', 'send a line for each: {"key":"k","value":"v"}');
  if (flag(typed(query.get('schema') ?? 'false'), 'schema')) await encodeRecords(context, records, lineNumbers);
  const results = await send(context, records);
  const failed = results.filter((result) => 'error' in result).length;
  return longJson(node, { records: records.length - failed, failed, results } satisfies Produced);
}

/** Yields the non-empty lines with their line numbers. A single pretty-printed record counts as one line. */
function* linesOf(body: Buffer): Generator<readonly [number, string], void> {
  let all: string;
  try {
    all = utf8(body);
  } catch {
    throw invalidRequest('the body is not UTF-8', 'write other bytes as {"base64":"…"}');
  }
  if (/^\s*\{[ \t\r]*\n/.test(all)) return yield [1, all];
  const jsonLines = new JsonLines();
  for (let [at, number] = [0, 1]; at < all.length; number++) {
    const end = all.indexOf('\n', at) + 1 || all.length;
    const line = jsonLines.read(all.slice(at, end));
    if (line.trim() !== '') yield [number, line];
    at = end;
  }
  if (jsonLines.problemAtEnd !== undefined) throw invalidRequest(jsonLines.problemAtEnd, 'nothing was sent');
}

/** Returns an idempotent producer with `acks=all` for these topics, which closes with the request's client. */
export async function openProducer(context: RequestContext, topics: readonly string[]): Promise<Producer> {
  await waitForProducerQuota(context, topics);
  const producer = context.cluster.producer({
    maxRequestSize: REQUEST_BYTES_MAX,
    bufferMemory: REQUEST_BYTES_MAX,
    requestTimeoutMs: REQUEST_TIMEOUT_MS / 2,
    deliveryTimeoutMs: REQUEST_TIMEOUT_MS,
    maxBlockMs: REQUEST_TIMEOUT_MS,
  });
  producer.on('error', () => {}); // errors are reported per record
  return producer;
}

async function send(context: RequestContext, records: readonly ProducerRecord[]): Promise<Produced['results']> {
  const producer = await openProducer(context, [...new Set(records.map(({ topic }) => topic))]);
  const results: Promise<Produced['results'][number]>[] = [];
  await slicerOf(context.node).each(records, (record) => {
    const failed = (error: MoldauError) => ({ error: rowError(error).error! });
    results.push(producer.send(record).then(({ partition, offset }) => ({ partition, offset }), failed));
  });
  return await Promise.all(results);
}

/**
 * Redrives dead letters without deleting them. Nothing is sent until all are read and every destination is writable.
 */
async function redrive(context: RequestContext): Promise<Redriven> {
  const { node, user, signal } = context;
  const { topic, to, dryRun, ...given } = readBody(context.body, {
    topic: text,
    to: optional(text),
    dryRun: flag,
    ...sieveFields,
  });
  user.authorize('read', 'topic', topic);
  if (to !== undefined) user.authorize('write', 'topic', to);
  else if (!user.mayOnSome('write', 'topic')) user.authorize('write', 'topic', '*');
  if (to === topic) throw invalidRequest(`cannot redrive to ${to}: the destination is the source topic`);
  const reader = new TopicReader(context, sieveOf(topic, given));
  const start = readStart(given.from ?? 'beginning', node.clock.wall());
  if (start.kind === 'newest' || start.kind === 'before')
    throw invalidRequest('a redrive cannot run backward', 'set "from" to beginning, an offset or a time');
  acquireSlot(node, 'searches', signal);
  await reader.checkSieve();
  const plan = {
    start,
    partitions: partitionsOf(reader.topic, given, start),
    limit: LIMIT_MAX,
    lengthMax: Math.min(REDRIVE_LENGTH_MAX, bytesWithinQuota(context)),
  };
  const search = await RecordSearch.begin(reader, { ...plan, extent: 'whole' }, node.clock);
  const letters: DeadLetter[] = [];
  for await (const matches of search.rounds())
    await slicerOf(node).each(matches, ({ line }) => letters.push(checkIsWhole(letterOf(line), topic)));
  if (reader.unavailable !== undefined)
    throw new HttpError(503, 'REGISTRY_NOT_AVAILABLE', reader.unavailable, 'nothing was sent', 'check the registry');
  const byTopic = await groupByDestination(context, letters, topic, to);
  const topics = Array.from(byTopic, ([name, its]) => ({
    topic: name,
    records: its.length,
    ...destinationError(context, name),
  }));
  const { failed: records, failure: reason } = search.progress;
  const found = {
    topics,
    failed: 0,
    ...(reason !== undefined && { filterFailures: { records, reason } }),
    ...(search.ended !== 'end' && { next: search.next }),
  };
  if (dryRun || topics.some(({ error }) => error !== undefined)) return found;
  const copies: ProducerRecord[] = [];
  const originals: DeadLetter[] = [];
  for (const [name, its] of byTopic)
    if (name !== null)
      await slicerOf(node).each(its, (letter) => {
        originals.push(letter);
        copies.push(redrivenRecord(letter, name, topicNamed(node, name).partitions.length));
      });
  const results = await send(context, copies);
  const failure = results.find((result) => 'error' in result)?.error;
  const unsent = originals.flatMap(({ partition, offset }, at) =>
    'error' in results[at]! ? { partition, offset } : [],
  );
  return { ...found, failed: unsent.length, ...(failure && { failure, unsent }) };
}

/** The key is null for letters that name no other topic. */
async function groupByDestination(
  { node }: RequestContext,
  letters: readonly DeadLetter[],
  topic: string,
  to: string | undefined,
): Promise<Map<string | null, DeadLetter[]>> {
  const byTopic = new Map<string | null, DeadLetter[]>();
  await slicerOf(node).each(letters, (letter) => {
    const named = to ?? originOf(letter) ?? topic;
    const destination = named === topic ? null : named;
    if (byTopic.get(destination)?.push(letter) === undefined) byTopic.set(destination, [letter]);
  });
  return byTopic;
}

function checkIsWhole(letter: DeadLetter, topic: string): DeadLetter {
  const omission = describeOmission(letter);
  if (omission === undefined) return letter;
  throw new HttpError(
    413,
    'TOO_LARGE',
    omission,
    'nothing was sent',
    `moldau redrive ${topic} sends the other records`,
  );
}

function letterOf(line: string): DeadLetter {
  const { topic, partition, offset, key, value, headers, bytes, cut } = JSON.parse(line) as RecordLine;
  if (bytes !== undefined || cut) {
    const what = `the record at ${topic}-${partition} offset ${offset} is too large for the console`;
    throw new HttpError(413, 'TOO_LARGE', what, 'nothing was sent', `moldau redrive ${topic} sends it`);
  }
  const bytesOf = (json: JsonBytes) => (json === null ? null : Buffer.from(fromJson('record', json)!));
  const content = { key: bytesOf(key), value: bytesOf(value) };
  return { partition, offset, ...content, headers: headers.map(([name, its]) => [name, bytesOf(its)]) };
}

function destinationError({ node, user }: RequestContext, topic: string | null): ReturnType<typeof rowError> {
  if (topic === null) return {};
  try {
    user.authorize('write', 'topic', topic);
    topicNamed(node, topic);
    return {};
  } catch (error) {
    return rowError(toHttpError(error));
  }
}
