import { type Admin, Cluster } from '@moldau/client';
import { CopyError } from '@moldau/copy';
import type { Ports } from '@moldau/core';
import { KafkaClient, KafkaClientError } from '@moldau/kafka-client';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import type { SeededRandom } from '../../kernel/seeded-random.ts';
import { CommandMachine } from '../command-machine.ts';

/** What the process of one command has. */
export interface CommandProcess {
  readonly ports: Ports;
  readonly admin: Admin;
  /** Connects to these brokers, or to the simulated cluster. */
  client(bootstrapServers?: readonly string[]): KafkaClient;
}

export const CALL_TIMEOUT_MS = 4000;
export const KAFKA_TIMEOUTS = { requestTimeoutMs: CALL_TIMEOUT_MS, connectionSetupTimeoutMs: CALL_TIMEOUT_MS };

/** Runs one command at a time with clients of its own, and kills some. */
export class OperatorShell {
  readonly #world: ClusterWorld;
  readonly #random: SeededRandom;
  readonly #machine: CommandMachine;

  constructor(world: ClusterWorld, random: SeededRandom) {
    this.#world = world;
    this.#random = random;
    this.#machine = new CommandMachine(world);
  }

  /** Resolves to undefined if the command fails, or is killed. With `killChance`, that is tried within `withinMs`. */
  async run<Result>(
    command: (own: CommandProcess) => Promise<Result>,
    { killChance = 0, withinMs = 0 } = {},
  ): Promise<Result | undefined> {
    const [world, random] = [this.#world, this.#random];
    const running = this.#machine.run((ports) => {
      const { admin } = new Cluster({ bootstrap: world.addresses, defaultApiTimeoutMs: CALL_TIMEOUT_MS }, ports);
      const client = (bootstrapServers: readonly string[] = world.addresses) =>
        new KafkaClient(ports, { bootstrapServers, ...KAFKA_TIMEOUTS });
      return command({ ports, admin, client }).catch(unlessClientError);
    });
    if (random.chance(killChance))
      this.#machine.kill(random.skewed(1, withinMs), 'process', () => world.observed('mirror command killed'));
    const end = await running;
    return 'result' in end ? end.result : undefined;
  }
}

export function unlessClientError(error: unknown): undefined {
  if (!(error instanceof KafkaClientError || error instanceof CopyError)) throw error;
  return undefined;
}
