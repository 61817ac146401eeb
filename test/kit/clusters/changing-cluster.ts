import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Logger, resolveConfiguration } from '@moldau/core';
import type { ApiName, RequestInputOf, ResponseOf } from '@moldau/kafka-protocol';
import { Server } from '@moldau/server/io';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { KafkaConversation } from '../protocol/kafka-conversation.ts';
import { until } from '../until.ts';

export type Settings = Readonly<Record<string, string | number | boolean>>;

interface Ports {
  readonly client: number;
  readonly peer: number;
}

const IDS_MAX = 6;

/** Nodes in this process that start, stop, move and lose their disks one by one. */
export class ChangingCluster implements AsyncDisposable {
  /** The log lines of all nodes. */
  readonly lines: string[] = [];
  readonly #directory = mkdtempSync(join(tmpdir(), 'moldau-quorum-'));
  readonly #servers = new Map<number, Server>();
  readonly #ports = new Map<number, Ports>();
  readonly #common: Settings;

  private constructor(common: Settings) {
    this.#common = { 'native.calls.enable': false, ...common };
  }

  static async create(common: Settings = {}): Promise<ChangingCluster> {
    const cluster = new ChangingCluster(common);
    const ports = await freePorts(2 * IDS_MAX);
    for (let id = 1; id <= IDS_MAX; id++) cluster.#ports.set(id, { client: ports.pop()!, peer: ports.pop()! });
    return cluster;
  }

  peer(id: number): string {
    return `127.0.0.1:${this.#ports.get(id)!.peer}`;
  }

  client(id: number): string {
    return `127.0.0.1:${this.#ports.get(id)!.client}`;
  }

  node(id: number): Server['node'] {
    return this.#servers.get(id)!.node;
  }

  async start(id: number, settings: Settings = {}): Promise<void> {
    const own = {
      'node.id': id,
      listeners: `PLAINTEXT://${this.client(id)}`,
      'peer.listener': this.peer(id),
      'http.listener': '127.0.0.1:0',
      'log.dirs': join(this.#directory, String(id)),
    };
    const sets = Object.entries({ ...this.#common, ...own, ...settings }).map(([name, value]) => `${name}=${value}`);
    const { configuration, errors } = resolveConfiguration({ sets });
    if (errors.length > 0) throw new Error(errors.join('\n'));
    const log = (message: string, fields?: object) =>
      this.lines.push(`${id}: ${message} ${JSON.stringify(fields ?? {})}`);
    const logger: Logger = { debug() {}, info: log, warn: log, error: log, child: () => logger };
    const halt = (reason: string) => {
      throw new Error(`node ${id} halted: ${reason}`);
    };
    this.#servers.set(id, await Server.start({ configuration, logger, halt }));
  }

  /** Starts a node that finds the cluster through node `seed`. */
  join(id: number, seed: number, settings: Settings = {}): Promise<void> {
    return this.start(id, { 'controller.quorum.bootstrap.servers': this.peer(seed), ...settings });
  }

  async end(id: number, how: 'stop' | 'kill'): Promise<void> {
    const server = this.#servers.get(id);
    this.#servers.delete(id);
    await server?.[how]();
  }

  wipe(id: number): void {
    rmSync(join(this.#directory, String(id)), { recursive: true });
  }

  /** Gives a stopped node other ports. */
  async move(id: number): Promise<void> {
    const [client, peer] = await freePorts(2);
    this.#ports.set(id, { client: client!, peer: peer! });
  }

  /** The id of the active controller, once there is one. */
  async leader(): Promise<number> {
    const isActive = ([, { node }]: [number, Server]) => node.controller?.isActive;
    return (await until('a controller is active', () => [...this.#servers].find(isActive)))[0];
  }

  /** Resolves when all running nodes have committed exactly these voters, with their current keys and addresses. */
  async votersAre(...ids: number[]): Promise<void> {
    const running = (id: number) => this.#servers.get(id)?.node.identity.directoryId;
    await until(
      `the voters are ${ids}`,
      () => {
        for (const [at, { node }] of this.#servers) {
          const { voters = [] } = node.loader.image;
          const isCurrent = voters.every(
            ({ id, directoryId, address }) =>
              !running(id) || (directoryId === running(id) && address === this.peer(id)),
          );
          if (voters.map(({ id }) => id).join() !== ids.join() || !isCurrent)
            throw new Error(`node ${at} has ${JSON.stringify(voters)}\n${this.lines.slice(-30).join('\n')}`);
        }
        return true;
      },
      40_000,
    );
  }

  /** Sends one Kafka request to a broker, once that is ready. */
  async request<Name extends ApiName>(
    id: number,
    name: Name,
    request: RequestInputOf<Name>,
  ): Promise<ResponseOf<Name>> {
    await until(`node ${id} is ready`, () => this.node(id).isReady);
    const conversation = await KafkaConversation.open(this.#ports.get(id)!.client);
    try {
      return await conversation.request(name, request);
    } finally {
      conversation.close();
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#servers.keys()].map((id) => this.end(id, 'kill')));
    rmSync(this.#directory, { recursive: true, force: true });
  }
}
