import { join } from 'node:path';
import type { Cluster } from '@moldau/client';
import type { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { BackgroundProgram } from '../../kit/programs/background-program.ts';
import type { Table } from './row-versions.ts';

export const HEAP_MB = 128;
const PROGRAM = join(import.meta.dirname, 'connector-program.ts');

export interface ConnectorSpec {
  readonly kind: 'source' | 'sink';
  readonly connection: string;
  readonly tables: readonly Table[];
  readonly outbox?: readonly string[];
  readonly transactionTimeoutMs?: number;
}

/** The processes of one connector. Each has a client id, which also names its log in the cluster's directory. */
export class ConnectorProcesses implements AsyncDisposable {
  readonly #cluster: ProcessCluster;
  readonly #client: Cluster;
  readonly #spec: ConnectorSpec;
  readonly #fail: (error: Error) => void;
  readonly #running = new Map<string, BackgroundProgram>();
  #started = 0;

  /** `fail` is called if a process ends by itself. */
  constructor(cluster: ProcessCluster, client: Cluster, spec: ConnectorSpec, fail: (error: Error) => void) {
    this.#cluster = cluster;
    this.#client = client;
    this.#spec = spec;
    this.#fail = fail;
  }

  /** The client ids, oldest first. */
  get ids(): string[] {
    return [...this.#running.keys()];
  }

  pid(id = this.ids[0]!): number {
    return this.#running.get(id)!.pid!;
  }

  start(): void {
    const id = `${this.#spec.kind}-${++this.#started}`;
    const node = ['--pdeathsig', 'KILL', process.execPath, `--max-old-space-size=${HEAP_MB}`];
    const words = [...node, PROGRAM, this.#cluster.bootstrap, id, JSON.stringify(this.#spec)];
    const program = new BackgroundProgram('setpriv', words, join(this.#cluster.directory, `${id}.log`));
    this.#running.set(id, program);
    void program.exitCode.then((code) => {
      if (this.#running.has(id))
        this.#fail(new Error(`${id} ended by itself with ${code ?? 'a signal'}; see ${id}.log`));
    });
  }

  async kill(id = this.ids[0]!): Promise<void> {
    const program = this.#running.get(id)!;
    this.#running.delete(id);
    await program.stop();
  }

  /** The client ids of the members of the connector's groups, and of the running ones that have partitions. */
  async membership(): Promise<{ members: string[]; owners: string[] }> {
    const { kind, tables } = this.#spec;
    const names = kind === 'source' ? [kind] : tables.map(({ name }) => `sink-${name}`);
    const members = (await this.#client.admin.describeGroups(names)).flatMap(({ members, error }) => {
      if (error !== undefined) throw error;
      return members;
    });
    const owns = (id: string) => members.some(({ clientId, assignment }) => clientId === id && assignment.length > 0);
    return { members: members.map(({ clientId }) => clientId), owners: this.ids.filter(owns) };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.ids.map((id) => this.kill(id)));
  }
}
