import type { ScratchCluster } from '../kit/scratch-cluster.ts';
import type { Witness } from './witness.ts';

/** What every trial finds ready. */
export interface Stage {
  readonly cluster: ScratchCluster;
  readonly witness: Witness;
}

/** Something foreign with all that it is asked to do. */
export interface Trial {
  readonly name: string;
  /** Brings what is missing. Resolves to the version in use; throws when it cannot be had. */
  install(): Promise<string>;
  begin(stage: Stage): Promise<Steps>;
}

export interface Steps {
  /** Done in this order. */
  readonly steps: readonly Step[];
  end(): Promise<void>;
}

export interface Step {
  readonly scenario: string;
  /** The requests that are tried: the first of these that is sent. */
  readonly apis: readonly string[];
  /** Throws what went wrong. May return a word about how it went. */
  run(): Promise<string | undefined>;
}

/** Thrown by a step that the client has no way to do. */
export class Unsayable extends Error {}
