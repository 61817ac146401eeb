import { join } from 'node:path';
import type { Cluster, ConnectOptions } from '@moldau/client';
import type { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { ApplicationProcesses } from '../kit/application-processes.ts';

const PROGRAM = join(import.meta.dirname, 'connector-program.ts');

export interface CopiedTable {
  /** Also the name of its topic. */
  readonly name: string;
  readonly key: string | readonly string[];
  readonly isInsertOnly?: boolean;
}

export interface ConnectorSpec {
  readonly kind: 'source' | 'sink';
  readonly connection: string;
  readonly tables: readonly CopiedTable[];
  readonly skipTriggers?: boolean;
  readonly outbox?: readonly string[];
  readonly transactionTimeoutMs?: number;
  readonly credentials?: ConnectOptions;
}

/** The processes of one connector. */
export class ConnectorProcesses extends ApplicationProcesses<ConnectorSpec> {
  readonly #client: Cluster;

  /** `fail` is called if a process ends by itself. */
  constructor(cluster: ProcessCluster, client: Cluster, spec: ConnectorSpec, fail: (error: Error) => void) {
    super(cluster, PROGRAM, spec, fail);
    this.#client = client;
  }

  /** The client ids of the members of the connector's groups, and of the running ones that have partitions. */
  async membership(): Promise<{ members: string[]; owners: string[] }> {
    const { kind, tables } = this.spec;
    const names = kind === 'source' ? [kind] : tables.map(({ name }) => `sink-${name}`);
    const members = (await this.#client.admin.describeGroups(names)).flatMap(({ members, error }) => {
      if (error !== undefined) throw error;
      return members;
    });
    const owns = (id: string) => members.some(({ clientId, assignment }) => clientId === id && assignment.length > 0);
    return { members: members.map(({ clientId }) => clientId), owners: this.ids.filter(owns) };
  }
}
