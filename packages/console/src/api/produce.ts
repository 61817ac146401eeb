import type { ConsumerRecord, ProducerRecord } from '@moldau/client';
import type { MoldauError } from '@moldau/core';
import type { JsonBytes, Produced, RecordLine, Redriven } from '@moldau/operations';
import {
  describeOmission,
  fromJson,
  HttpError,
  invalidRequest,
  originOf,
  parseJsonRecord,
  redrivenRecord,
  rowError,
  toHttpError,
} from '@moldau/operations';
import { PATIENCE_MS } from '../forwarding.ts';
import { topicNamed } from '../memory/seen-cluster.ts';
import { readStart } from '../records/read-place.ts';
import { RecordSearch } from '../records/record-search.ts';
import { TopicReader } from '../records/topic-reader.ts';
import { takeSeat } from '../seats.ts';
import { turnsOf } from '../turns.ts';
import { longJson } from './long-json.ts';
import { flag, optional, readBody, text, utf8 } from './read-json.ts';
import { existing, LIMIT_MAX, partitionsOf, sieveFields, sieveOf } from './records.ts';
import type { Asked, Route } from './route.ts';

type Letter = Pick<ConsumerRecord, 'key' | 'value' | 'headers'>;

/** The broker knows what its topics take. */
const REQUEST_BYTES_MAX = 128 * 1024 * 1024;
const REDRIVE_LENGTH_MAX = 32 * 1024 * 1024;

export const produceRoutes: readonly Route[] = [
  { method: 'POST', path: 'topics/:topic/records', needs: ['write', 'topic'], takesRecords: true, answer: produce },
  { method: 'POST', path: 'redrive', needs: 'own', answer: redrive },
];

async function produce(asked: Asked): Promise<unknown> {
  const { node, params, body } = asked;
  const topic = topicNamed(node, params.topic!);
  const records: ProducerRecord[] = [];
  await turnsOf(node).each(linesOf(body), ([number, line]) => {
    if (records.length === LIMIT_MAX)
      throw new HttpError(413, 'TOO_LARGE', `more than ${LIMIT_MAX} records`, 'nothing was sent', 'send fewer at once');
    try {
      const record = parseJsonRecord(line, node.clock.wall());
      if (record.partition !== undefined) existing(topic, record.partition);
      records.push({ ...record, topic: topic.name });
    } catch (error) {
      throw new HttpError(400, 'INVALID_RECORD', `line ${number}: ${(error as Error).message}`, 'nothing was sent');
    }
  });
  if (records.length === 0) throw invalidRequest('there is no record', 'send a line for each: {"key":"k","value":"v"}');
  const results = await send(asked, records);
  const failed = results.filter((result) => 'error' in result).length;
  return longJson(node, { records: records.length - failed, failed, results } satisfies Produced);
}

/** With their numbers, and without those that are empty. One record may stand on several lines. */
function* linesOf(body: Buffer): Generator<readonly [number, string], void> {
  let all: string;
  try {
    all = utf8(body);
  } catch {
    throw invalidRequest('the body is not UTF-8', 'write other bytes as {"base64":"…"}');
  }
  if (/^\s*\{[ \t\r]*\n/.test(all)) return yield [1, all];
  for (let [at, number] = [0, 1]; at < all.length; number++) {
    const end = all.indexOf('\n', at) + 1 || all.length;
    const line = all.slice(at, end);
    if (line.trim() !== '') yield [number, line];
    at = end;
  }
}

/** With `acks=all`, and once each: the producer is idempotent. */
async function send({ node, cluster }: Asked, records: readonly ProducerRecord[]): Promise<Produced['results']> {
  const producer = cluster.producer({
    maxRequestSize: REQUEST_BYTES_MAX,
    bufferMemory: REQUEST_BYTES_MAX,
    requestTimeoutMs: PATIENCE_MS / 2,
    deliveryTimeoutMs: PATIENCE_MS,
    maxBlockMs: PATIENCE_MS,
  });
  producer.on('error', () => {}); // each record is told
  const results: Promise<Produced['results'][number]>[] = [];
  await turnsOf(node).each(records, (record) => {
    const failed = (error: MoldauError) => ({ error: rowError(error).error! });
    results.push(producer.send(record).then(({ partition, offset }) => ({ partition, offset }), failed));
  });
  return await Promise.all(results);
}

/** Nothing is sent before all are read, and each has a topic that may take it. The dead letters stay where they are. */
async function redrive(asked: Asked): Promise<Redriven> {
  const { node, visitor, signal } = asked;
  const { topic, to, dryRun, ...given } = readBody(asked.body, {
    topic: text,
    to: optional(text),
    dryRun: flag,
    ...sieveFields,
  });
  visitor.demand('read', 'topic', topic);
  if (to !== undefined) visitor.demand('write', 'topic', to);
  else if (!visitor.mayOnSome('write', 'topic')) visitor.demand('write', 'topic', '*');
  if (to === topic) throw invalidRequest(`to ${to}: there they are already`);
  const reader = new TopicReader(asked, sieveOf(topic, given));
  const start = readStart(given.from ?? 'beginning', node.clock.wall());
  if (start.kind === 'newest' || start.kind === 'before')
    throw invalidRequest('records are sent back in their order', 'give from as beginning, an offset or a time');
  takeSeat(node, 'searches', signal);
  await reader.checkSieve();
  const plan = {
    start,
    partitions: partitionsOf(reader.topic, given, start),
    limit: LIMIT_MAX,
    lengthMax: REDRIVE_LENGTH_MAX,
  };
  const search = await RecordSearch.begin(reader, { ...plan, extent: 'whole' }, node.clock);
  const letters: Letter[] = [];
  for await (const matches of search.rounds())
    await turnsOf(node).each(matches, ({ line }) => letters.push(checkIsWhole(letterOf(line), topic)));
  const byTopic = new Map<string | null, Letter[]>();
  await turnsOf(node).each(letters, (letter) => {
    const named = to ?? originOf(letter) ?? topic;
    const destination = named === topic ? null : named;
    if (byTopic.get(destination)?.push(letter) === undefined) byTopic.set(destination, [letter]);
  });
  const topics = Array.from(byTopic, ([name, its]) => ({
    topic: name,
    records: its.length,
    ...hindrance(asked, name),
  }));
  const found = { topics, failed: 0, ...(search.ended !== 'end' && { next: search.next }) };
  if (dryRun || topics.some(({ error }) => error !== undefined)) return found;
  const copies: ProducerRecord[] = [];
  for (const [name, its] of byTopic)
    if (name !== null)
      await turnsOf(node).each(its, (letter) =>
        copies.push(redrivenRecord(letter, name, topicNamed(node, name).partitions.length)),
      );
  const errors = (await send(asked, copies)).flatMap((result) => ('error' in result ? result.error : []));
  return { ...found, failed: errors.length, ...(errors[0] && { failure: errors[0] }) };
}

function checkIsWhole(letter: Letter, topic: string): Letter {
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

function letterOf(line: string): Letter {
  const { topic, partition, offset, key, value, headers, bytes, cut } = JSON.parse(line) as RecordLine;
  if (bytes !== undefined || cut) {
    const what = `the record at ${topic}-${partition} offset ${offset} is too large for the console`;
    throw new HttpError(413, 'TOO_LARGE', what, 'nothing was sent', `moldau redrive ${topic} sends it`);
  }
  const bytesOf = (json: JsonBytes) => (json === null ? null : Buffer.from(fromJson('record', json)!));
  return { key: bytesOf(key), value: bytesOf(value), headers: headers.map(([name, its]) => [name, bytesOf(its)]) };
}

function hindrance({ node, visitor }: Asked, topic: string | null): ReturnType<typeof rowError> {
  if (topic === null) return {};
  try {
    visitor.demand('write', 'topic', topic);
    topicNamed(node, topic);
    return {};
  } catch (error) {
    return rowError(toHttpError(error));
  }
}
