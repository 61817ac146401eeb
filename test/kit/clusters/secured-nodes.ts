import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Logger, resolveConfiguration } from '@moldau/core';
import { Server } from '@moldau/server/io';
import type { SecurityTimeouts } from '../../../packages/server/src/io/authentication/security-timeouts.ts';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { type Authority, makeAuthority } from '../certificates.ts';

export type Overrides = Readonly<Record<string, string | number | boolean>>;

export interface NodePorts {
  readonly client: number;
  readonly peer: number;
  readonly http: number;
}

/** In-process nodes that communicate only over sockets, with their own certificate authority. */
export class SecuredNodes implements AsyncDisposable {
  readonly directory = mkdtempSync(join(tmpdir(), 'moldau-tls-'));
  readonly authority: Authority = makeAuthority(this.directory);
  /** The log lines of all nodes, each prefixed with its node id. */
  readonly log: string[] = [];
  readonly servers = new Map<number, Server>();
  readonly #ports: readonly number[];
  /** The functions that end the starts of `startWaiting`. */
  readonly #waiting = new Map<number, () => Promise<void>>();
  readonly #voters: readonly number[];

  private constructor(ports: readonly number[], voters: readonly number[]) {
    this.#ports = ports;
    this.#voters = voters;
  }

  /** Picks free ports for nodes 1 to `count`, without starting them. */
  static async plan(count: number, voters: readonly number[] = [1]): Promise<SecuredNodes> {
    return new SecuredNodes(await freePorts(3 * count), voters);
  }

  portsOf(id: number): NodePorts {
    const [client, peer, http] = this.#ports.slice(3 * (id - 1)) as [number, number, number];
    return { client, peer, http };
  }

  bootstrap(id = 1): string {
    return `127.0.0.1:${this.portsOf(id).client}`;
  }

  /** Issues a new certificate for the node and returns the settings for inter-broker TLS. */
  tlsSettings(id: number): Overrides {
    return {
      'security.inter.broker.protocol': 'SSL',
      'ssl.keystore.location': this.authority.issue({ name: `node-${id}` }).keystore,
      'ssl.truststore.location': this.authority.file,
    };
  }

  /** Starts an empty node that may not find its cluster, without waiting for that. */
  async startWaiting(id: number, overrides: Overrides): Promise<void> {
    await this.kill(id);
    const abort = new AbortController();
    const ended = this.#open(id, overrides, {}, abort.signal).catch((error: Error) => {
      if (!abort.signal.aborted) this.log.push(`${id} did not start: ${error.message}`);
    });
    this.#waiting.set(id, async () => {
      abort.abort();
      await ended;
    });
  }

  /** Starts the node, killing it first if it is running. Throws the error that prevents it from starting. */
  async start(id: number, overrides: Overrides, timeouts: SecurityTimeouts = {}): Promise<Server> {
    await this.kill(id);
    return await this.#open(id, overrides, timeouts);
  }

  async #open(id: number, overrides: Overrides, timeouts: SecurityTimeouts, signal?: AbortSignal): Promise<Server> {
    const { client, peer, http } = this.portsOf(id);
    const settings = {
      'node.id': id,
      'cluster.id': 'MkU3OEVBNTcwNTJENDM2Qg',
      'process.roles': this.#voters.includes(id) ? 'broker,controller' : 'broker',
      'controller.quorum.voters': this.#voters.map((voter) => `${voter}@127.0.0.1:${this.portsOf(voter).peer}`).join(),
      listeners: `CLIENTS://127.0.0.1:${client}`,
      'listener.security.protocol.map': 'CLIENTS:PLAINTEXT',
      'peer.listener': `127.0.0.1:${peer}`,
      'http.listener': `127.0.0.1:${http}`,
      'log.dirs': join(this.directory, String(id)),
      ...overrides,
    };
    const { configuration, errors } = resolveConfiguration({
      sets: Object.entries(settings).map((pair) => pair.join('=')),
    });
    if (errors.length > 0) throw new Error(errors.join('\n'));
    const record = (message: string, fields = {}) => void this.log.push(`${id} ${message} ${JSON.stringify(fields)}`);
    const logger: Logger = { debug: record, info: record, warn: record, error: record, child: () => logger };
    const halt = (reason: string) => {
      throw new Error(`node ${id} halted: ${reason}`);
    };
    const server = await Server.start({ configuration, logger, halt, timeouts, signal });
    this.servers.set(id, server);
    return server;
  }

  async kill(id: number): Promise<void> {
    await this.#waiting.get(id)?.();
    this.#waiting.delete(id);
    await this.servers.get(id)?.kill();
    this.servers.delete(id);
  }

  async ready(...ids: readonly number[]): Promise<void> {
    await this.#until(() => ids.every((id) => this.servers.get(id)?.isReady), `nodes ${ids} are ready`);
  }

  /** Resolves when one log line contains all of `fragments`. */
  async logged(...fragments: readonly string[]): Promise<void> {
    await this.#until(
      () => this.log.some((line) => fragments.every((word) => line.includes(word))),
      `a node logs ${fragments}`,
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...new Set([...this.#waiting.keys(), ...this.servers.keys()])].map((id) => this.kill(id)));
    rmSync(this.directory, { recursive: true, force: true });
  }

  async #until(condition: () => boolean, what: string): Promise<void> {
    for (const end = performance.now() + 30_000; !condition(); await new Promise((resolve) => setTimeout(resolve, 5)))
      if (performance.now() > end)
        throw new Error(`timed out waiting until ${what}; the log ends with\n${this.log.slice(-12).join('\n')}`);
  }
}
