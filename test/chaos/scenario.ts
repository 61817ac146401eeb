import type { ClusterOptions, ProcessCluster } from '../kit/clusters/process-cluster.ts';
import type { Layout } from './kit/machine.ts';
import type { Machines } from './kit/machines.ts';

/** The options and services that a scenario runs with. */
export interface ScenarioContext {
  /** The number of rounds, for scenarios that have them. */
  readonly rounds: number;
  /** The length of a round with random faults. */
  readonly seconds: number;
  /** The length of the soak. */
  readonly minutes: number;
  /** The first port that the nodes use. */
  readonly port: number;
  /** The fraction of their full size at which the scenarios of the connectors and of backlogs run. */
  readonly scale: number;
  /** The seed of the first round. Each later round adds one. */
  readonly seed: number;
  /** Whether to use smaller loads, for CI. */
  readonly quick: boolean;
  /** Creates a cluster, which the scenario starts with `up` or adds nodes to. It is removed after the scenario. */
  cluster(options?: Pick<ClusterOptions, 'options'>): ProcessCluster;
  /** Creates a cluster in which each node has its own machine. `settings` are `name=value`. */
  machines(settings: readonly string[], layout?: Layout): Machines;
  /** Creates a cluster with nodes 1 to `count` for `moldau server`. Each has only a log directory and a client listener. */
  servers(count: number): ProcessCluster;
  /** Prints a line while the scenario runs. */
  log(line: string): void;
}

/** One fault scenario. `run` throws if a guarantee was violated, and otherwise returns a summary. */
export interface Scenario {
  readonly name: string;
  /** Part of `--quick`. */
  readonly quick?: boolean;
  /** Runs only if `--only` names it. */
  readonly onRequest?: boolean;
  /** Overrides the default number of rounds. */
  readonly rounds?: number;
  run(context: ScenarioContext): Promise<string>;
}

/** Thrown by a scenario that ran and proved nothing. */
export class Unknown extends Error {}
