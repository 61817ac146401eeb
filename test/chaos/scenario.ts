import type { Layout } from './kit/machine.ts';
import type { Machines } from './kit/machines.ts';
import type { RealCluster, RealClusterOptions } from './kit/real-cluster.ts';

/** What a scenario is given for its run. */
export interface Stage {
  /** How often to do what is done in rounds. */
  readonly rounds: number;
  /** Length of those in which chance decides what happens. */
  readonly seconds: number;
  /** What chance makes of the first round; the next ones have the numbers behind it. */
  readonly seed: number;
  /** Shorter, for machines that check every change. */
  readonly quick: boolean;
  /** A cluster to be started with `up`; it is taken away after the scenario. */
  cluster(options?: Omit<RealClusterOptions, 'port'>): RealCluster;
  /** The same with nodes that have machines of their own. `settings` as `name=value`. */
  machines(settings: readonly string[], layout?: Layout): Machines;
  /** Says something before the end, in a line of its own. */
  tell(line: string): void;
}

/** One way to treat a cluster badly. `run` throws when a promise was broken, and else tells its figures. */
export interface Scenario {
  readonly name: string;
  /** Part of `--quick`. */
  readonly quick?: boolean;
  /** How many rounds it plays without `--rounds`, if not the usual number. */
  readonly rounds?: number;
  run(stage: Stage): Promise<string>;
}

/** Thrown by a scenario that ran and proved nothing. */
export class Unknown extends Error {}
