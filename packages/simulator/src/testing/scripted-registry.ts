import { PEER_PORT } from '../cluster/node-options.ts';
import { type CallRegistry, type RegistryReply, startRegistry } from '../cluster/node-registry.ts';
import { ScriptedNodes } from '../cluster/scripted-nodes.ts';

/** A cluster in simulated time whose nodes, on the machines `n1`, `n2` and so on, each have the registry. */
export class ScriptedRegistry {
  readonly nodes = new ScriptedNodes();
  readonly #registries = new Map<number, CallRegistry>();

  static async start(count = 1, settings: Readonly<Record<string, string | number>> = {}): Promise<ScriptedRegistry> {
    const registry = new ScriptedRegistry();
    const { nodes } = registry;
    const ids = Array.from({ length: count }, (_, index) => index + 1);
    nodes.besideNode = (node, ports) => registry.#registries.set(node.identity.nodeId, startRegistry(node, ports));
    const voters = count > 1 && { 'controller.quorum.voters': ids.map((id) => `${id}@n${id}:${PEER_PORT}`).join() };
    for (const id of ids)
      nodes.start(`n${id}`, { 'node.id': id, 'transaction.state.log.num.partitions': 1, ...voters, ...settings });
    for (const id of ids) await nodes.ready(`n${id}`);
    return registry;
  }

  /** Runs `work` to its end in the process of a node. */
  async on<Result>(id: number, work: (call: CallRegistry) => Promise<Result>): Promise<Result> {
    return (await this.onEach([id], work))[0]!;
  }

  /** Runs `work` on several nodes at once. The results are in the order in which they end. */
  async onEach<Result>(ids: readonly number[], work: (call: CallRegistry) => Promise<Result>): Promise<Result[]> {
    const { nodes } = this;
    const ended: Promise<Result>[] = [];
    for (const id of ids)
      nodes.scheduler.after(0, nodes.machine(`n${id}`).incarnation!, 'registry request', async () => {
        const result = work(this.#registries.get(id)!);
        await Promise.allSettled([result]);
        ended.push(result);
      });
    await nodes.until(`the registries of nodes ${ids} have responded`, () => ended.length === ids.length);
    return await Promise.all(ended);
  }

  /** Returns a function that resolves to the JSON of a successful response, or else to its error code. */
  client(id = 1, principal?: string): (line: string, body?: unknown) => Promise<RegistryReply['json']> {
    return async (line, body) => {
      const { status, json } = await this.on(id, (call) => call(line, body, principal));
      return status === 200 ? json : json.error_code;
    };
  }
}

/** An Avro record with these fields. A name that ends in `?` has a default, and one in capitals is also its own type. */
export function avro(name: string, ...names: string[]): { schema: string } {
  const fields = names.map((field) => ({
    name: field.replace('?', ''),
    type: /^[A-Z]/.test(field) ? field : 'int',
    ...(field.endsWith('?') && { default: 0 }),
  }));
  return { schema: JSON.stringify({ type: 'record', name, fields }) };
}
