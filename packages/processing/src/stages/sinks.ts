import { type AnyProducerRecord, MoldauError, type OutgoingRecord } from '@moldau/client';
import { andThen, encodeRecord, isPromise, SCHEMA_ID_HEADERS } from '@moldau/client/internal';
import type { Item } from '../topology/item.ts';
import type { SinkStep } from '../topology/step.ts';
import { TIME_HEADER } from './repartition-record.ts';
import type { Stage, StageHost } from './stage.ts';

export function sinkStage(host: StageHost, step: SinkStep): Stage {
  const { topic, toRecord } = step;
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
        output.fail(step, step.toLetter?.(item) ?? item.origin, error);
      }
    return batch!;
  };
}

/** A header that names the schema of the input's bytes would make consumers misread any other bytes. */
function isStaleSchemaId(header: string, origin: Item['origin'], output: AnyProducerRecord): boolean {
  const part = header === SCHEMA_ID_HEADERS.key ? 'key' : 'value';
  return header === SCHEMA_ID_HEADERS[part] && !origin[part]?.equals(Buffer.from(output[part] ?? ''));
}

/** Adds the headers of the input record, except those that a codec or the step has set. A codec may reuse its buffer. */
export function encode(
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
