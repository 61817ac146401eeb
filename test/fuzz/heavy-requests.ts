import { type Api, apiByKey, type Field, isIn, requestFrame } from '@moldau/kafka-protocol';
import type { KnownTopic, ServedApi } from './valid-requests.ts';

const variants = ['the same', 'different'] as const;
type Variant = (typeof variants)[number];

export interface HeavyRequest {
  /** Names the API, the list, and whether the list's items are equal. */
  readonly what: string;
  readonly frame: Buffer;
}

interface Known {
  readonly topics: readonly KnownTopic[];
  readonly served: readonly ServedApi[];
}

type Struct = Readonly<Record<string, Field>>;

/** Just below the limits of a request: for structs that each contain a list with one number, and for plain numbers. */
const ITEMS_MAX = 14_500;
const NUMBERS = 55_000;
const numbers = new Set(['int32', 'int64']);

/** Returns requests for each list of each API, in which that list has the maximum length. */
export function heavyRequests({ topics, served }: Known): HeavyRequest[] {
  return served.flatMap(({ apiKey, maxVersion: version }) => {
    const api = apiByKey(apiKey)! as Api;
    return lists(api.request.fields, version).flatMap((list) =>
      variants.map((variant) => {
        const make = new RequestMaker(topics[0]!, version, list, variant);
        const request = make.struct(api.request.fields, 0);
        const header = { apiVersion: version, correlationId: 1, clientId: 'heavy' };
        return { what: `${api.name}: ${list.name}, ${variant}`, frame: requestFrame(api, header, request) };
      }),
    );
  });
}

interface List {
  readonly name: string;
  readonly field: Field;
}

function lists(fields: Struct, version: number): List[] {
  return Object.entries(fields).flatMap(([name, field]) => {
    if (!isIn(field, version)) return [];
    const inner = (field.kind === 'array' ? field.item! : field).fields;
    return [...(field.kind === 'array' ? [{ name, field }] : []), ...(inner ? lists(inner, version) : [])];
  });
}

class RequestMaker {
  readonly #topic: KnownTopic;
  readonly #version: number;
  readonly #list: List;
  readonly #variant: Variant;

  constructor(topic: KnownTopic, version: number, list: List, variant: Variant) {
    this.#topic = topic;
    this.#version = version;
    this.#list = list;
    this.#variant = variant;
  }

  struct(fields: Struct, position: number): Record<string, unknown> {
    const present = Object.entries(fields).filter(([, field]) => isIn(field, this.#version));
    return Object.fromEntries(present.map(([name, field]) => [name, this.#value(name, field, position)]));
  }

  #value(name: string, field: Field, position: number): unknown {
    const other = this.#variant === 'different' ? position : 0;
    switch (field.kind) {
      case 'bool':
        return false;
      case 'string':
        return /topic|^name$|resourceName/i.test(name) && other === 0 ? this.#topic.name : `other-${other}`;
      case 'uuid':
        return this.#topic.topicId;
      case 'bytes':
      case 'records':
        return Buffer.alloc(0);
      case 'struct':
        return this.struct(field.fields!, position);
      case 'array':
        return Array.from({ length: this.#length(field) }, (_, i) =>
          this.#value(name, field.item!, field === this.#list.field ? i : position),
        );
      default:
        if (name === 'acks') return -1;
        if (name === 'resourceType') return 2;
        if (/^(?:partition|partitionIndex|index|partitionIndexes|partitions)$/.test(name)) return other;
        if (/timeoutMs/i.test(name)) return 1000;
        return name === 'replicationFactor' || name === 'numPartitions' ? 1 : 0;
    }
  }

  #length(field: Field): number {
    if (field !== this.#list.field) return 1;
    const { item } = field;
    return numbers.has(item!.kind) ? NUMBERS : Math.floor(ITEMS_MAX / heavyItems(item!, this.#version));
  }
}

/** Returns how many items count toward the limit for one item with one entry in each of its own lists. */
function heavyItems(item: Field, version: number): number {
  const inner = Object.values(item.fields ?? {}).filter((field) => isIn(field, version));
  const ofLists = inner.map((field) => {
    if (field.kind === 'struct') return heavyItems(field, version) - 1;
    return field.kind === 'array' && !numbers.has(field.item!.kind) ? heavyItems(field.item!, version) : 0;
  });
  return ofLists.reduce((sum, count) => sum + count, 1);
}
