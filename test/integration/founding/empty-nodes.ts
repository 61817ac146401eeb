import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Configuration, type Logger, resolveConfiguration } from '@moldau/core';
import type { MoldauNode } from '@moldau/server';
import { Server } from '@moldau/server/io';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { until } from '../../kit/until.ts';

export type Settings = Readonly<Record<string, string | number | boolean>>;

const MACHINES = 5;

/** Nodes in this process that talk over real sockets. Each machine, numbered from 1, has a directory and three ports. */
export class EmptyNodes implements AsyncDisposable {
  /** What the nodes have logged as information or worse. */
  readonly logged: string[] = [];
  readonly #directory = mkdtempSync(join(tmpdir(), 'moldau-founding-'));
  readonly #ports: readonly number[];
  readonly #starts = new Map<number, { readonly abort: AbortController; readonly started: Promise<Server> }>();
  readonly #servers = new Map<number, Server>();

  private constructor(ports: readonly number[]) {
    this.#ports = ports;
  }

  static async create(): Promise<EmptyNodes> {
    return new EmptyNodes(await freePorts(3 * MACHINES));
  }

  client(machine: number): string {
    return this.#address(machine, 0);
  }

  peer(machine: number): string {
    return this.#address(machine, 1);
  }

  directory(machine: number): string {
    return join(this.#directory, String(machine));
  }

  seeds(...machines: number[]): Settings {
    return { 'controller.quorum.bootstrap.servers': machines.map((machine) => this.peer(machine)).join() };
  }

  /** The settings of a node whose id is the number of its machine, in a cluster with these static voters. */
  listed(id: number, voters = [1, 2, 3]): Settings {
    return { 'node.id': id, 'controller.quorum.voters': voters.map((voter) => `${voter}@${this.peer(voter)}`).join() };
  }

  configuration(machine: number, settings: Settings = {}): Configuration {
    const all = {
      'native.calls.enable': false,
      'log.dirs': this.directory(machine),
      listeners: `PLAINTEXT://${this.client(machine)}`,
      'peer.listener': this.peer(machine),
      'http.listener': this.#address(machine, 2),
      ...settings,
    };
    const { configuration, errors } = resolveConfiguration({ sets: Object.entries(all).map((pair) => pair.join('=')) });
    if (errors.length > 0) throw new Error(errors.join('\n'));
    return configuration;
  }

  /** Resolves when the node has a cluster. A test may leave the promise pending. */
  start(machine: number, settings: Settings = {}): Promise<MoldauNode> {
    const log = (message: string) => void this.logged.push(`${machine}: ${message}`);
    const logger: Logger = { debug() {}, info: log, warn: log, error: log, child: () => logger };
    const halt = (reason: string): never => {
      throw new Error(`the node of machine ${machine} halted: ${reason}`);
    };
    const abort = new AbortController();
    const started = Server.start({
      configuration: this.configuration(machine, settings),
      logger,
      halt,
      signal: abort.signal,
    });
    this.#starts.set(machine, { abort, started });
    const node = started.then((server) => {
      this.#servers.set(machine, server);
      return server.node;
    });
    node.catch(() => {});
    return node;
  }

  /** Undefined until the node has a cluster. */
  node(machine: number): MoldauNode | undefined {
    return this.#servers.get(machine)?.node;
  }

  async ready(...machines: number[]): Promise<void> {
    await until(`the nodes of the machines ${machines} are ready`, () =>
      machines.every((each) => this.node(each)?.isReady),
    );
  }

  /** Waits until the committed voter set, as this machine knows it, has these ids. */
  async voters(machine: number, ids: readonly number[]): Promise<void> {
    const committed = () =>
      this.node(machine)
        ?.loader.image.voters?.map(({ id }) => id)
        .toSorted();
    await until(`the voters are ${ids}`, () => committed()?.join() === ids.join());
  }

  logs(pattern: RegExp): Promise<string> {
    return until(`a node logs ${pattern}`, () => this.logged.find((line) => pattern.test(line)));
  }

  async kill(...machines: number[]): Promise<void> {
    for (const machine of machines) {
      const start = this.#starts.get(machine);
      this.#starts.delete(machine);
      start?.abort.abort();
      await (await start?.started.catch(() => undefined))?.kill();
      this.#servers.delete(machine);
    }
  }

  async wipe(...machines: number[]): Promise<void> {
    await this.kill(...machines);
    for (const machine of machines) rmSync(this.directory(machine), { recursive: true, force: true });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.kill(...this.#starts.keys());
    rmSync(this.#directory, { recursive: true, force: true });
  }

  #address(machine: number, index: number): string {
    return `127.0.0.1:${this.#ports[3 * (machine - 1) + index]}`;
  }
}
