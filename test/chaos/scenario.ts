import type { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import type { RealCluster, RealClusterOptions } from '../kit/clusters/real-cluster.ts';
import type { Layout } from './kit/machine.ts';
import type { Machines } from './kit/machines.ts';
import type { ServerProcesses } from './kit/server-processes.ts';

/** The options and services that a scenario runs with. */
export interface ScenarioContext {
  /** The number of rounds, for scenarios that have them. */
  readonly rounds: number;
  /** The length of a round with random faults. */
  readonly seconds: number;
  /** The seed of the first round. Each later round adds one. */
  readonly seed: number;
  /** Whether to use smaller loads, for CI. */
  readonly quick: boolean;
  /** Creates a cluster, which the scenario starts with `up`. It is removed after the scenario. */
  cluster(options?: Omit<RealClusterOptions, 'port'>): RealCluster;
  /** Creates a cluster in which each node has its own machine. `settings` are `name=value`. */
  machines(settings: readonly string[], layout?: Layout): Machines;
  /** Creates a set of `moldau server` processes, on loopback ports or on this many machines with an address each. */
  servers(namespaces?: number): ServerProcesses;
  /** Creates a set of nodes that each have a properties file and free ports. */
  nodes(): ProcessCluster;
  /** Prints a line while the scenario runs. */
  log(line: string): void;
}

/** One fault scenario. `run` throws if a guarantee was violated, and otherwise returns a summary. */
export interface Scenario {
  readonly name: string;
  /** Part of `--quick`. */
  readonly quick?: boolean;
  /** Overrides the default number of rounds. */
  readonly rounds?: number;
  run(context: ScenarioContext): Promise<string>;
}

/** Thrown by a scenario that ran and proved nothing. */
export class Unknown extends Error {}
