import { exactNumber, FRAME_BYTES } from '@moldau/console/worker';
import { pushAll } from '@moldau/core';
import { avroDecoder } from './avro-decoder.ts';
import { protobufDecoder } from './protobuf-decoder.ts';

interface Registered {
  readonly schema: string;
  /** The default is AVRO. */
  readonly schemaType?: string;
  readonly references?: readonly { readonly subject: string; readonly version: number }[];
}

/** Decodes the bytes after the magic byte and schema id. `logicalTypes` applies to Avro. */
type Decoder = (rest: Buffer, logicalTypes: boolean) => unknown;

const FETCH_MS = 3000;
const RESPONSE_BYTES_MAX = 1024 * 1024;
/** Limits the lookups per task, because any binary value may look as if it had a schema id. */
const IDS_PER_TASK = 20;
const KNOWN_MAX = 1000;
const REFERENCES_MAX = 50;
const FAILURE_KEPT_MS = 10_000;

/**
 * A client of Confluent's API at `schema.registry.url`. Only the numeric schema id of a record goes into a URL, so
 * records cannot steer requests.
 */
export class SchemaRegistry {
  readonly #url: URL | null;
  readonly #headers: Record<string, string> = { accept: 'application/vnd.schemaregistry.v1+json, application/json' };
  readonly #known = new Map<number, { readonly decode: Decoder; readonly until: number }>();
  readonly #missing = new Set<number>();

  /** The URL may contain a user name and a password. */
  constructor(url: string) {
    const parsed = URL.parse(url.replace(/\/*$/, '/'));
    this.#url = parsed !== null && /^https?:$/.test(parsed.protocol) ? parsed : null;
    if (this.#url === null || this.#url.username === '') return;
    const login = new URLSearchParams(
      `login=${`${this.#url.username}:${this.#url.password}`.replace(/[&+]/g, encodeURIComponent)}`,
    );
    this.#headers.authorization = `Basic ${Buffer.from(login.get('login')!).toString('base64')}`;
    [this.#url.username, this.#url.password] = ['', ''];
  }

  /**
   * Decodes a value with a schema id. Throws if it does not match the schema, or if `fetchMissing` has not fetched that
   * yet.
   */
  decode(value: Buffer, logicalTypes: boolean): unknown {
    const id = value.readUInt32BE(1);
    const known = this.#known.get(id);
    if ((known === undefined || known.until < performance.now()) && this.#missing.size < IDS_PER_TASK)
      this.#missing.add(id);
    if (known === undefined)
      throw new Error(`schema ${id} was not fetched, because these records reference too many schemas`);
    return known.decode(value.subarray(FRAME_BYTES), logicalTypes);
  }

  /** Returns false if no schema was missing. */
  async fetchMissing(): Promise<boolean> {
    const ids = [...this.#missing];
    this.#missing.clear();
    if (this.#known.size > KNOWN_MAX) this.#known.clear();
    await Promise.all(ids.map((id) => this.#fetchSchema(id)));
    return ids.length > 0;
  }

  async #fetchSchema(id: number): Promise<void> {
    try {
      this.#known.set(id, { decode: await this.#decoderOf(id), until: Number.POSITIVE_INFINITY });
    } catch (error) {
      const { message, cause } = error as Error & { cause?: { code?: string } };
      const failure = new Error(`schema ${id} cannot be fetched from schema.registry.url: ${cause?.code ?? message}`);
      const decode = () => {
        throw failure;
      };
      this.#known.set(id, { decode, until: performance.now() + FAILURE_KEPT_MS });
    }
  }

  async #decoderOf(id: number): Promise<Decoder> {
    const signal = AbortSignal.timeout(FETCH_MS);
    const registered = await this.#get(`schemas/ids/${id}`, signal);
    const texts = await this.#withReferences(registered, new Set(), signal);
    if (registered.schemaType === 'JSON') return (rest) => JSON.parse(rest.toString(), exactNumber);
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
      const path = `subjects/${encodeURIComponent(subject)}/versions/${Number(version)}`;
      if (seen.has(path)) continue;
      if (seen.add(path).size > REFERENCES_MAX)
        throw new Error(`the schema has more than ${REFERENCES_MAX} references`);
      pushAll(texts, await this.#withReferences(await this.#get(path, signal), seen, signal));
    }
    return [...texts, schema];
  }

  async #get(path: string, signal: AbortSignal): Promise<Registered> {
    if (this.#url === null) throw new Error('the URL does not begin with http:// or https://');
    const response = await fetch(new URL(path, this.#url), { headers: this.#headers, redirect: 'error', signal });
    const chunks: Uint8Array[] = [];
    let bytes = 0;
    for await (const chunk of response.body ?? []) {
      bytes += chunk.length;
      if (bytes > RESPONSE_BYTES_MAX) throw new Error('the response of the schema registry is larger than 1 MiB');
      chunks.push(chunk);
    }
    if (!response.ok) throw new Error(`the schema registry responds with status ${response.status}`);
    return JSON.parse(Buffer.concat(chunks).toString()) as Registered;
  }
}
