import { exactNumber, FRAME_BYTES, isFramed } from '@moldau/console/worker';
import { pushAll } from '@moldau/core';
import { avroDecoder } from './avro-decoder.ts';
import type { RegistrySource } from './console-tasks.ts';
import { protobufDecoder } from './protobuf-decoder.ts';
import { deadlineOf, fetchFailure, getJson, type Registered } from './registry-lookups.ts';

/** Decodes the bytes after the magic byte and schema id. `logicalTypes` applies to Avro. */
type Decoder = (rest: Buffer, logicalTypes: boolean) => unknown;

/** A byte with the value 1, and a guid. */
const GUID_FRAME_BYTES = 17;
/** Limits the lookups per task, because any binary value may look as if it had a schema id. */
const IDS_PER_TASK = 20;
/** Confluent's serializers write a value of this schema without its length. */
const AVRO_BYTES = /^\s*(?:"bytes"|\{\s*"type"\s*:\s*"bytes"\s*\})\s*$/;
const KNOWN_MAX = 1000;
const REFERENCES_MAX = 50;
const FAILURE_KEPT_MS = 10_000;

/**
 * Decodes records with the schemas of a registry. Only the digits of a record's schema id go into a URL, so records
 * cannot steer requests.
 */
export class SchemaRegistry {
  /** Keyed by id and scope, so that no user gets a schema that was fetched with the permissions of another. */
  readonly #known = new Map<string, { readonly decode: Decoder; readonly until: number }>();
  readonly #missing = new Set<number | string>();
  #source!: RegistrySource;
  #scope = '';

  /** Begins a task. */
  use(source: RegistrySource): this {
    this.#source = source;
    this.#scope = 'scope' in source ? source.scope : '';
    this.#missing.clear();
    if (this.#known.size > KNOWN_MAX) this.#known.clear();
    return this;
  }

  /**
   * Decodes a value whose schema id is in its prefix, or in `header`, which then holds that prefix. Throws if it does
   * not match the schema, or if `fetchMissing` has not fetched that yet.
   */
  decode(bytes: Buffer, header: Buffer | undefined, logicalTypes: boolean, idsMax = IDS_PER_TASK): unknown {
    const hasGuid = header?.[0] === 1 && header.length >= GUID_FRAME_BYTES;
    if (!hasGuid && !isFramed(header ?? bytes))
      throw new Error(`the value ${header ? 'has a header without' : 'does not begin with'} the id of a schema`);
    const value = header === undefined ? bytes : Buffer.concat([header, bytes]);
    const id = hasGuid
      ? value.toString('hex', 1, GUID_FRAME_BYTES).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
      : value.readUInt32BE(1);
    const known = this.#known.get(`${id} ${this.#scope}`);
    if ((known === undefined || known.until < performance.now()) && this.#missing.size < idsMax) this.#missing.add(id);
    if (known === undefined)
      throw new Error(`schema ${id} was not fetched, because these records reference too many schemas`);
    return known.decode(value.subarray(hasGuid ? GUID_FRAME_BYTES : FRAME_BYTES), logicalTypes);
  }

  /** Returns undefined for bytes that only look as if they had a schema id. They get a small share of the lookups. */
  tryDecode(bytes: Buffer, header: Buffer | undefined, logicalTypes: boolean): unknown {
    if (header === undefined && !isFramed(bytes)) return undefined;
    try {
      return this.decode(bytes, header, logicalTypes, IDS_PER_TASK / 2);
    } catch {
      return undefined;
    }
  }

  /** Returns false if no schema was missing. */
  async fetchMissing(): Promise<boolean> {
    const ids = [...this.#missing];
    this.#missing.clear();
    await Promise.all(ids.map((id) => this.#fetchSchema(id)));
    return ids.length > 0;
  }

  async #fetchSchema(id: number | string): Promise<void> {
    const key = `${id} ${this.#scope}`;
    try {
      this.#known.set(key, { decode: await this.#decoderOf(id), until: Number.POSITIVE_INFINITY });
    } catch (error) {
      const failure = new Error(`schema ${id} ${fetchFailure(this.#source, error)}`);
      const decode = () => {
        throw failure;
      };
      this.#known.set(key, { decode, until: performance.now() + FAILURE_KEPT_MS });
    }
  }

  async #decoderOf(id: number | string): Promise<Decoder> {
    const signal = deadlineOf(this.#source);
    const path = `schemas/${typeof id === 'number' ? 'ids' : 'guids'}/${id}`;
    const registered = await getJson<Registered>(this.#source, path, signal);
    const texts = await this.#withReferences(registered, new Set(), signal);
    if (registered.schemaType === 'JSON') return (rest) => JSON.parse(rest.toString(), exactNumber);
    if (AVRO_BYTES.test(registered.schema)) return (rest) => rest;
    if (registered.schemaType !== 'PROTOBUF') return avroDecoder(texts);
    const decode = protobufDecoder(texts);
    return (rest) => decode(rest, true);
  }

  /** Returns the schema texts, each after the ones that it references. */
  async #withReferences(
    { schema, references = [] }: Registered,
    seen: Set<string>,
    signal: AbortSignal,
  ): Promise<string[]> {
    const texts: string[] = [];
    for (const { subject, version } of references) {
      const query = 'scope' in this.#source ? '?deleted=true' : '';
      const path = `subjects/${encodeURIComponent(subject)}/versions/${Number(version)}${query}`;
      if (seen.has(path)) continue;
      if (seen.add(path).size > REFERENCES_MAX)
        throw new Error(`the schema has more than ${REFERENCES_MAX} references`);
      pushAll(texts, await this.#withReferences(await getJson(this.#source, path, signal), seen, signal));
    }
    return [...texts, schema];
  }
}
