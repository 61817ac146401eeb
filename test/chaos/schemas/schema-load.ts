import assert from 'node:assert/strict';
import type { HttpClient, HttpResult } from '../../kit/http-client.ts';
import { until, within } from '../../kit/until.ts';
import { EXCLUSIVE, type SchemaLedger, type Version } from './schema-ledger.ts';

const INTERVAL_MS = 250;
/** The node cannot catch up, cannot commit in time, or is starting. A change may still take effect. */
const UNAVAILABLE = [50001, 50002, 50301];
const [NO_SUBJECT, NO_SCHEMA, INCOMPATIBLE, NO_REFERENCE, REFERENCED] = [40401, 40403, 40901, 42201, 42206];

type Nodes = readonly HttpClient[];

/** Schemas of one size are compatible, and `doc` makes them distinct. */
export function fixedSchema(doc: string, size = 1, indent = 0): string {
  return JSON.stringify({ type: 'fixed', name: 'Hash', doc, size }, null, indent);
}

/** Checks that all nodes list the same versions, and that these agree with the ledger. */
export async function verifiedVersions(nodes: readonly HttpClient[], ledger: SchemaLedger): Promise<Version[]> {
  const [first, ...others]: Version[][] = await Promise.all(
    nodes.map((node) => until('the node lists its schemas', () => node.json('GET /schemas?deleted=true'))),
  );
  ledger.verify(first!);
  for (const other of others) assert.deepEqual(other, first, 'two nodes list different versions');
  return first!;
}

/**
 * Starts races between the nodes at a fixed rate, each in subjects of its own. No request is canceled or repeated, so
 * the late responses of a node that was paused or cut off are checked too.
 */
export class SchemaLoad implements Disposable {
  readonly counts = { reads: 0, deletions: 0, conflicts: 0 };
  /** The requests that a node could not serve. */
  unavailable = 0;
  readonly violations: string[] = [];
  readonly #nodes: Nodes;
  readonly #ledger: SchemaLedger;
  readonly #races: Promise<unknown>[] = [];
  /** When each acknowledged registration was sent. */
  readonly #sentAt: number[] = [];
  readonly #timer: NodeJS.Timeout;

  constructor(nodes: Nodes, ledger: SchemaLedger, intervalMs = INTERVAL_MS) {
    this.#nodes = nodes;
    this.#ledger = ledger;
    const kinds = [this.#compatible, this.#incompatible, this.#identical, this.#deletion, this.#deletion];
    this.#timer = setInterval(() => {
      const number = this.#races.length;
      const rotated = nodes.map((_, index) => nodes[(number + index) % nodes.length]!);
      const race = kinds[number % kinds.length]!.call(this, number, rotated);
      this.#races.push(race.catch(({ message }: Error) => this.violations.push(message)));
    }, intervalMs);
  }

  /** Resolves when this many registrations that are sent from now on are acknowledged. */
  async progress(count: number): Promise<void> {
    const now = performance.now();
    await until('the registry accepts schemas', () => this.#sentAt.filter((at) => at > now).length >= count);
  }

  /** Waits for the requests in flight. Throws if any response has violated an invariant. */
  async finish(): Promise<void> {
    clearInterval(this.#timer);
    await within('the requests to the registry', Promise.all(this.#races));
    const { length } = this.violations;
    if (length > 0) throw new Error(`${length} violations: ${this.violations.slice(0, 3).join('; ')}`);
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  #compatible(number: number, nodes: Nodes): Promise<unknown> {
    const subject = `compatible-${number}`;
    return Promise.all(nodes.map((node, index) => this.#publish(node, subject, fixedSchema(`${subject} ${index}`))));
  }

  #incompatible(number: number, nodes: Nodes): Promise<unknown> {
    const subject = `${EXCLUSIVE}${number}`;
    return Promise.all(
      nodes.map((node, index) => this.#publish(node, subject, fixedSchema(subject, index + 1), INCOMPATIBLE)),
    );
  }

  #identical(number: number, nodes: Nodes): Promise<unknown> {
    const name = `identical-${number}`;
    return Promise.all(
      nodes.map((node, index) => this.#publish(node, `${name}-${index}`, fixedSchema(name, 1, index))),
    );
  }

  /** In every other race, one node deletes a version while another registers a reference to it. */
  async #deletion(number: number, [first, second, third]: Nodes): Promise<void> {
    const subject = `deleted-${number}`;
    const version = await this.#register(first!, subject, { schema: fixedSchema(subject) });
    if (version === undefined) return;
    const schema = JSON.stringify({ type: 'record', name: `R${number}`, fields: [{ name: 'hash', type: 'Hash' }] });
    const referrer = { schema, references: [{ name: 'Hash', subject, version: 1 }] };
    await Promise.all([
      number % 2 === 0 && this.#register(third!, `referrer-${number}`, referrer, NO_REFERENCE),
      this.#delete(second!, version),
    ]);
  }

  async #delete(node: HttpClient, version: Version): Promise<void> {
    const path = `/subjects/${version.subject}`;
    const soft = await this.#send(node, `DELETE ${path}`, REFERENCED);
    if (soft === undefined) return this.#ledger.expect(version, 'live', 'soft-deleted');
    if (soft.status !== 200) return void this.counts.conflicts++;
    await Promise.all([
      this.#readOnOthers(node, `${path}/versions/latest`, ({ id }) => id === undefined, NO_SUBJECT),
      this.#readOnOthers(node, `/schemas/ids/${version.id}`, ({ schema }) => schema === version.schema),
    ]);
    if (!(await this.#send(node, `DELETE ${path}?permanent=true`)))
      return this.#ledger.expect(version, 'soft-deleted', 'absent');
    this.#ledger.expect(version, 'absent');
    this.counts.deletions++;
    await this.#readOnOthers(node, `${path}/versions?deleted=true`, (body) => !Array.isArray(body), NO_SUBJECT);
  }

  /** Registers a schema, which the other nodes must then know at once. */
  async #publish(node: HttpClient, subject: string, schema: string, conflict?: number): Promise<void> {
    const added = await this.#register(node, subject, { schema }, conflict);
    if (added === undefined) return;
    const compact = JSON.stringify(JSON.parse(schema));
    await Promise.all([
      this.#readOnOthers(node, `/schemas/ids/${added.id}`, (found) => found.schema === compact, NO_SCHEMA),
      this.#readOnOthers(node, `/subjects/${subject}/versions/latest`, ({ version }) => version >= added.version),
      this.#readOnOthers(node, `/subjects/${subject}/versions`, (versions) => versions.includes(added.version)),
    ]);
  }

  async #register(
    node: HttpClient,
    subject: string,
    body: Pick<Version, 'schema' | 'references'>,
    conflict?: number,
  ): Promise<Version | undefined> {
    const sentAt = performance.now();
    const response = await this.#send(node, `POST /subjects/${subject}/versions`, conflict, body);
    if (response === undefined) return undefined;
    if (response.status !== 200) return void this.counts.conflicts++;
    const added = { subject, version: response.json.version, id: response.json.id, ...body };
    this.#ledger.registered(added);
    this.#sentAt.push(sentAt);
    return added;
  }

  async #readOnOthers(
    writer: HttpClient,
    path: string,
    isCurrent: (body: HttpResult['json']) => boolean,
    errorCode?: number,
  ): Promise<void> {
    const read = async (node: HttpClient) => {
      const response = await this.#send(node, `GET ${path}`, errorCode);
      if (response === undefined) return;
      if (!isCurrent(response.json)) throw new Error(`SR4: GET ${path} has the stale response ${response.text}`);
      this.counts.reads++;
    };
    await Promise.all(this.#nodes.filter((node) => node !== writer).map(read));
  }

  /** Resolves to undefined if the node is unavailable. Throws for any other error than `errorCode`. */
  async #send(node: HttpClient, line: string, errorCode?: number, body?: object): Promise<HttpResult | undefined> {
    const response = await node.send(line, body).catch(() => undefined);
    if (response === undefined || UNAVAILABLE.includes(response.json.error_code)) return void this.unavailable++;
    if (response.status === 200 || response.json.error_code === errorCode) return response;
    throw new Error(`node ${this.#nodes.indexOf(node) + 1} responds to ${line} with ${response.text}`);
  }
}
