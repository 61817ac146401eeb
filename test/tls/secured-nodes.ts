import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Logger, resolveConfiguration } from '@moldau/core';
import { Server } from '@moldau/server/io';
import type { SecurityTimeouts } from '../../packages/server/src/io/authentication/security-timeouts.ts';
import { freePorts } from '../../packages/testing/src/free-ports.ts';
import { type Authority, makeAuthority } from '../kit/certificates.ts';

export type Given = Readonly<Record<string, string | number | boolean>>;

export interface Place {
  readonly client: number;
  readonly peer: number;
  readonly http: number;
}

/** Nodes in this process that reach each other by sockets only, with an authority of their own. */
export class SecuredNodes implements AsyncDisposable {
  readonly directory = mkdtempSync(join(tmpdir(), 'moldau-tls-'));
  readonly authority: Authority = makeAuthority(this.directory);
  /** All that they have logged, each line behind the id of its node. */
  readonly log: string[] = [];
  readonly servers = new Map<number, Server>();
  readonly #ports: readonly number[];
  readonly #voters: readonly number[];

  private constructor(ports: readonly number[], voters: readonly number[]) {
    this.#ports = ports;
    this.#voters = voters;
  }

  /** Places for nodes 1 to `count`; none runs yet. */
  static async plan(count: number, voters: readonly number[] = [1]): Promise<SecuredNodes> {
    return new SecuredNodes(await freePorts(3 * count), voters);
  }

  placeOf(id: number): Place {
    const [client, peer, http] = this.#ports.slice(3 * (id - 1)) as [number, number, number];
    return { client, peer, http };
  }

  bootstrap(id = 1): string {
    return `127.0.0.1:${this.placeOf(id).client}`;
  }

  /** TLS among nodes, with a new certificate for this one. */
  certified(id: number): Given {
    return {
      'security.inter.broker.protocol': 'SSL',
      'ssl.keystore.location': this.authority.issue({ name: `node-${id}` }).keystore,
      'ssl.truststore.location': this.authority.file,
    };
  }

  /** Ends it first if it runs. Throws what refuses its start. */
  async start(id: number, given: Given, timeouts: SecurityTimeouts = {}): Promise<Server> {
    await this.kill(id);
    const { client, peer, http } = this.placeOf(id);
    const settings = {
      'node.id': id,
      'cluster.id': 'MkU3OEVBNTcwNTJENDM2Qg',
      'process.roles': this.#voters.includes(id) ? 'broker,controller' : 'broker',
      'controller.quorum.voters': this.#voters.map((voter) => `${voter}@127.0.0.1:${this.placeOf(voter).peer}`).join(),
      listeners: `CLIENTS://127.0.0.1:${client}`,
      'listener.security.protocol.map': 'CLIENTS:PLAINTEXT',
      'peer.listener': `127.0.0.1:${peer}`,
      'http.listener': `127.0.0.1:${http}`,
      'log.dirs': join(this.directory, String(id)),
      ...given,
    };
    const { configuration, errors } = resolveConfiguration({
      sets: Object.entries(settings).map((pair) => pair.join('=')),
    });
    if (errors.length > 0) throw new Error(errors.join('\n'));
    const say = (message: string, fields = {}) => void this.log.push(`${id} ${message} ${JSON.stringify(fields)}`);
    const logger: Logger = { debug: say, info: say, warn: say, error: say, child: () => logger };
    const halt = (reason: string) => {
      throw new Error(`node ${id} halted: ${reason}`);
    };
    const server = await Server.start({ configuration, logger, halt, timeouts });
    this.servers.set(id, server);
    return server;
  }

  async kill(id: number): Promise<void> {
    await this.servers.get(id)?.kill();
    this.servers.delete(id);
  }

  async ready(...ids: readonly number[]): Promise<void> {
    await this.#until(() => ids.every((id) => this.servers.get(id)?.isReady), `nodes ${ids} are ready`);
  }

  /** Resolves when a line of the log has all these words. */
  async logged(...words: readonly string[]): Promise<void> {
    await this.#until(
      () => this.log.some((line) => words.every((word) => line.includes(word))),
      `a node logs ${words}`,
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.servers.keys()].map((id) => this.kill(id)));
    rmSync(this.directory, { recursive: true, force: true });
  }

  async #until(holds: () => boolean, what: string): Promise<void> {
    for (const end = performance.now() + 30_000; !holds(); await new Promise((resolve) => setTimeout(resolve, 5)))
      if (performance.now() > end)
        throw new Error(`not so: ${what}; the log ends with\n${this.log.slice(-12).join('\n')}`);
  }
}
