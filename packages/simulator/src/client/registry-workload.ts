import { getOrCreate, type Ports, sleep } from '@moldau/core';
import { isCaughtUp, type MoldauNode } from '@moldau/server';
import { fail } from '../checks/violation.ts';
import type { ClusterWorld } from '../cluster/cluster-world.ts';
import { type CallRegistry, type RegistryReply, startRegistry } from '../cluster/node-registry.ts';
import type { Party } from '../run/party.ts';

/** All nodes write at the start of a round, so that their transactions collide. */
const ROUND_MS = 6000;
const JITTER_MS = 30;
const UNAVAILABLE = [50001, 50002];

interface Registered {
  readonly subject: string;
  readonly version: number;
  readonly id: number;
  readonly schema: string;
}

/** The schema registry of every node, each with a client that registers, deletes and reads. */
export class RegistryWorkload implements Party {
  readonly #oneSchema = { name: 'SR1 an id names one schema', compared: 0 };
  readonly #oneId = { name: 'SR2 a schema has one id', compared: 0 };
  readonly #serial = { name: 'SR3 a change is checked against the state before it', compared: 0 };
  readonly #current = { name: 'SR4 a read has every acknowledged change', compared: 0 };
  readonly checks = [this.#oneSchema, this.#oneId, this.#serial, this.#current];
  readonly #world: ClusterWorld;
  /** The first value that a response gave for each fact that never changes. */
  readonly #facts = new Map<string, unknown>();
  /** The acknowledged versions that are never deleted. */
  readonly #kept: Registered[] = [];
  readonly #deletedSubjects: string[] = [];
  readonly #finished = new WeakSet<MoldauNode>();
  #count = 0;
  #isStopped = false;

  constructor(world: ClusterWorld) {
    this.#world = world;
    world.besideNode = (node, ports) => void this.#run(node, ports);
  }

  /** The clients start with their nodes. */
  start(): void {}

  stop(): void {
    this.#isStopped = true;
  }

  get waitsFor(): string | undefined {
    const late = this.#world.currentMembers.find(({ running }) => !running || !this.#finished.has(running.node));
    return late && `the registry of node ${late.id} has not made its last change and read`;
  }

  async #run(node: MoldauNode, ports: Ports): Promise<void> {
    const { random } = ports;
    while (!isCaughtUp(node)) await sleep(ports, ROUND_MS / 10);
    const call = startRegistry(node, ports);
    while (!this.#isStopped) {
      await sleep(ports, ROUND_MS - (this.#world.scheduler.now % ROUND_MS) + random.integer(JITTER_MS));
      const step = random.integer(4);
      await (step === 0 ? this.#registerAndDelete(call) : step === 1 ? this.#compete(call) : this.#append(call));
      await this.#read(call);
    }
    while (!((await this.#append(call)) && (await this.#read(call)))) await sleep(ports, JITTER_MS);
    this.#finished.add(node);
  }

  async #append(call: CallRegistry): Promise<boolean> {
    const added = await this.#register(call, 'growing', { type: 'fixed', name: 'F', size: 1, doc: `${++this.#count}` });
    if (added !== undefined) this.#kept.push(added);
    return added !== undefined;
  }

  /** The schemas of one round are incompatible with each other, so only one can be registered. */
  async #compete(call: CallRegistry): Promise<void> {
    const subject = `round-${Math.floor(this.#world.scheduler.now / ROUND_MS)}`;
    const added = await this.#register(call, subject, { type: 'fixed', name: 'F', size: ++this.#count }, 40901);
    if (added === undefined) return;
    if (added.version !== 1) fail(this.#serial, `${subject} has the incompatible version ${added.version}`);
    this.#kept.push(added);
  }

  /** Subjects share these schemas. A deletion that the registry repeated by itself would be rejected. */
  async #registerAndDelete(call: CallRegistry): Promise<void> {
    const subject = `brief-${++this.#count}`;
    if (!(await this.#register(call, subject, { type: 'fixed', name: 'Shared', size: 1 + (this.#count % 3) }))) return;
    if (!this.#isDone(await call(`DELETE /subjects/${subject}/versions/latest`))) return;
    this.#deletedSubjects.push(subject);
    this.#isDone(await call(`DELETE /subjects/${subject}?permanent=true`));
  }

  async #register(
    call: CallRegistry,
    subject: string,
    definition: object,
    rejection?: number,
  ): Promise<Registered | undefined> {
    const schema = JSON.stringify(definition);
    const reply = await call(`POST /subjects/${subject}/versions`, { schema });
    return this.#isDone(reply, rejection) ? this.#observe({ ...reply.json, schema }) : undefined;
  }

  async #read(call: CallRegistry): Promise<boolean> {
    const [kept, deleted] = [[...this.#kept], [...this.#deletedSubjects]];
    const newest = kept.at(-1);
    const byId = newest && (await call(`GET /schemas/ids/${newest.id}`));
    if (byId && this.#isDone(byId)) this.#observe({ ...newest, schema: byId.json.schema });
    const reply = await call('GET /schemas');
    if (!this.#isDone(reply)) return false;
    const listed = (reply.json as Registered[]).map((each) => this.#observe(each));
    const wrong =
      kept.find(
        ({ subject, version }) => !listed.some((each) => each.subject === subject && each.version === version),
      ) ?? listed.find(({ subject }) => deleted.includes(subject));
    if (wrong !== undefined) fail(this.#current, `a list lacks the last change of ${JSON.stringify(wrong)}`);
    this.#current.compared += kept.length;
    return true;
  }

  #isDone({ status, json }: RegistryReply, rejection?: number): boolean {
    if (status !== 200 && ![...UNAVAILABLE, rejection].includes(json.error_code))
      fail(this.#current, `the registry responds with ${JSON.stringify(json)}`);
    return status === 200;
  }

  #observe(registered: Registered): Registered {
    const { subject, version, id, schema } = registered;
    for (const [check, fact, value] of [
      [this.#oneSchema, `the schema of id ${id}`, schema],
      [this.#oneId, `the id of ${schema}`, id],
      [this.#serial, `the id of version ${version} of ${subject}`, id],
    ] as const) {
      if (this.#facts.has(fact)) check.compared++;
      const first = getOrCreate(this.#facts, fact, () => value);
      if (first !== value) fail(check, `${fact} was ${first}, and is now ${value}`);
    }
    return registered;
  }
}
