import { type Api, apiByKey, type Field, isIn, isNullableIn, requestFrame } from '@moldau/kafka-protocol';
import { encodeBatch } from '@moldau/records';
import type { SeededRandom } from '@moldau/simulator';

/** A topic that exists, so that requests that name it get past UNKNOWN_TOPIC_OR_PARTITION. */
export interface KnownTopic {
  readonly name: string;
  readonly topicId: string;
}

export interface ServedApi {
  readonly apiKey: number;
  readonly minVersion: number;
  readonly maxVersion: number;
}

const settings = ['retention.ms', 'cleanup.policy', 'max.message.bytes', 'no.such.setting'];
const values = ['-1', '1000', 'compact', 'delete', ''];
/** Topic names that the requests create and delete at random, unlike the known topics. */
const transientTopics = ['passing-0', 'passing-1', 'passing-2', '', 'not a/legal name'];
/**
 * Fields that set a wait or a size. They stay small, because a valid request could wait for hours or create thousands
 * of partitions.
 */
const smallFields =
  /^(?:numPartitions|count|replicationFactor|partition|partitionIndex|index|partitions)$|(?:Ms|Bytes)$/;
const numbers = [-1, 0, 1, 2, 100, 2 ** 31 - 1];
const ITEMS_MAX = 3;

/** Generates requests that follow their schemas, with values that are often plausible enough to be processed. */
export class ValidRequests {
  readonly #random: SeededRandom;
  readonly #topics: readonly KnownTopic[];

  constructor(random: SeededRandom, topics: readonly KnownTopic[]) {
    this.#random = random;
    this.#topics = topics;
  }

  /** Returns one frame for each version of each API. */
  ofEach(served: readonly ServedApi[]): Buffer[] {
    return served.flatMap(({ apiKey, minVersion, maxVersion }) => {
      const api = apiByKey(apiKey)!;
      const first = Math.max(minVersion, api.versions.min); // Produce 0 to 2 are advertised but rejected
      return Array.from({ length: maxVersion - first + 1 }, (_, i) => this.#frame(api, first + i));
    });
  }

  #frame(api: Api, apiVersion: number): Buffer {
    const correlationId = this.#random.integer(2 ** 31);
    const request = this.#struct(api, api.request.fields, apiVersion);
    return requestFrame(api, { apiVersion, correlationId, clientId: 'fuzz' }, request);
  }

  #struct(api: Api, fields: Readonly<Record<string, Field>>, version: number): Record<string, unknown> {
    const present = Object.entries(fields).filter(([, field]) => isIn(field, version));
    return Object.fromEntries(present.map(([name, field]) => [name, this.#value(api, name, field, version)]));
  }

  #value(api: Api, name: string, field: Field, version: number): unknown {
    if (isNullableIn(field, version) && this.#random.integer(4) === 0) return null;
    switch (field.kind) {
      case 'bool':
        return this.#random.integer(2) === 0;
      case 'string':
        return this.#string(api, name);
      case 'uuid':
        return this.#random.integer(4) === 0 || api.name === 'DeleteTopics'
          ? this.#random.uuid()
          : this.#oneOf(this.#topics).topicId;
      case 'bytes':
        return Buffer.from(this.#oneOf(values));
      case 'records':
        return this.#records();
      case 'array': {
        const length = this.#random.integer(ITEMS_MAX + 1);
        return Array.from({ length }, () => this.#value(api, name, field.item!, version));
      }
      case 'struct':
        return this.#struct(api, field.fields!, version);
      default:
        return this.#number(name, field.kind);
    }
  }

  #string(api: Api, name: string): string {
    if (/^(?:value|configValue)$/.test(name)) return this.#oneOf(values);
    if (api.name.includes('Config') && /^(?:name|configurationKeys)$/.test(name)) return this.#oneOf(settings);
    const isTransient = /^(?:Create|Delete)Topics$/.test(api.name) || this.#random.integer(4) === 0;
    return isTransient ? this.#oneOf(transientTopics) : this.#oneOf(this.#topics).name;
  }

  #number(name: string, kind: string): number {
    if (name === 'acks') return this.#random.integer(20) === 0 ? 0 : -1;
    if (name === 'resourceType') return 2;
    if (smallFields.test(name)) return this.#random.integer(3);
    const number = this.#oneOf(numbers);
    return kind === 'int8' ? number % 100 : kind.endsWith('16') ? Math.max(0, number % 1000) : number;
  }

  #records(): Buffer {
    const records = Array.from({ length: 1 + this.#random.integer(ITEMS_MAX) }, (_, i) => ({
      timestamp: Date.now() as Parameters<typeof encodeBatch>[0]['records'][0]['timestamp'],
      value: Buffer.from(`value ${i}`),
    }));
    return encodeBatch({ records, compression: this.#oneOf(['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const) });
  }

  #oneOf<Item>(items: readonly Item[]): Item {
    return items[this.#random.integer(items.length)]!;
  }
}
