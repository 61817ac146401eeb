import { type AnyProducerRecord, bytes, MoldauError, nullable, type OutgoingRecord } from '@moldau/client';
import { andThen, encodeRecord, isPromise, partitionOfKey, SCHEMA_ID_HEADERS } from '@moldau/client/internal';
import { type Item, NO_TIME } from '../topology/item.ts';
import type { SendStep, SinkStep } from '../topology/step.ts';
import { progressRecord, TIME_HEADER, timeHeader } from './repartition-record.ts';
import type { Stage, StageHost } from './stage.ts';

export function sinkStage(host: StageHost, { label, topic, toRecord }: SinkStep): Stage {
  const { environment, output } = host;
  return async ([batch]) => {
    for (const item of batch!.items)
      try {
        // A job has its own headers.
        const encoded = encode(host, toRecord(item), topic === undefined ? undefined : item.origin);
        const record = isPromise(encoded) ? await encoded : encoded;
        const limits = topic === undefined ? await environment.lookUp(record.topic) : environment.limitsOf(topic);
        if (limits instanceof MoldauError) throw limits;
        output.send(record, limits);
      } catch (error) {
        output.fail(label, item.origin, error);
      }
    return batch!;
  };
}

/** Writes records and progress to a repartition topic. Its own timestamps are those of the clock. */
export function sendStage(host: StageHost, { label, select, keepsBytes, ...step }: SendStep): Stage {
  const { output, partition: sender } = host;
  const { tasks, plan } = host.environment.layout;
  const topic = keepsBytes ? { ...step.topic, value: nullable(bytes) } : step.topic;
  let reported = Number.NaN;
  let idleUpTo: number | undefined;
  let watermark = NO_TIME;
  return async ([batch], { sendsProgress }) => {
    for (const item of batch!.items)
      try {
        const given = { topic, key: select(item), value: keepsBytes ? item.origin.value : item.value };
        const encoded = encode(host, given, item.origin);
        const { key = null, value, headers = [] } = isPromise(encoded) ? await encoded : encoded;
        if (key === null) throw new TypeError('the new key is null');
        const partition = partitionOfKey(key, tasks);
        output.send({ topic: topic.name, partition, key, value, headers: [...headers, timeHeader(sender, item)] });
        reported = Number.NaN;
      } catch (error) {
        output.fail(label, item.origin, error);
      }
    // Behind another repartition, a report of idleness comes in only one of the rounds between two of this stage's.
    idleUpTo = batch!.idleUpTo ?? (batch!.items.length === 0 && batch!.watermark >= watermark ? idleUpTo : undefined);
    watermark = batch!.watermark;
    if (!sendsProgress || (watermark === reported && idleUpTo === undefined && !plan.hasWallClock)) return batch!;
    const progress = progressRecord(sender, { ...batch!, idleUpTo });
    for (let partition = 0; partition < tasks; partition++) output.send({ topic: topic.name, partition, ...progress });
    [reported, idleUpTo] = [watermark, undefined];
    return batch!;
  };
}

/** A header that names the schema of the input's bytes would make consumers misread any other bytes. */
function isStaleSchemaId(header: string, origin: Item['origin'], output: AnyProducerRecord): boolean {
  const part = header === SCHEMA_ID_HEADERS.key ? 'key' : 'value';
  return header === SCHEMA_ID_HEADERS[part] && !origin[part]?.equals(Buffer.from(output[part] ?? ''));
}

/** Adds the headers of the input record, except those that a codec has set. A codec may reuse its buffer. */
function encode(
  host: StageHost,
  record: OutgoingRecord,
  origin: Item['origin'] | undefined,
): AnyProducerRecord | Promise<AnyProducerRecord> {
  const copy = (content: AnyProducerRecord['value']) =>
    typeof content === 'string' || content === null || content === origin?.value ? content : Buffer.from(content);
  return host.convert(() =>
    andThen(encodeRecord(record, host.environment.ports.warn), (encoded) => {
      const { topic, timestamp, key = null, value, headers: own = [] } = encoded;
      const kept = (origin?.headers ?? []).filter(
        ([name]) =>
          name !== TIME_HEADER && !isStaleSchemaId(name, origin!, encoded) && !own.some(([other]) => other === name),
      );
      const headers = kept.length > 0 ? [...kept, ...own] : own;
      return { topic, timestamp, key: copy(key), value: copy(value), headers } as AnyProducerRecord;
    }),
  );
}
