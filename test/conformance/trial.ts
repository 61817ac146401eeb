import type { ScratchCluster } from '../kit/scratch-cluster.ts';
import type { Witness } from './witness.ts';

/** The cluster and the reference client that all tests share. */
export interface Stage {
  readonly cluster: ScratchCluster;
  readonly witness: Witness;
}

/** The test of one third-party client or tool. `--client` selects it by name. */
export interface Trial {
  readonly name: string;
  /** Installs the software if it is missing, and resolves to its version. Throws if the installation fails. */
  install(): Promise<string>;
  begin(stage: Stage): Promise<Steps>;
}

export interface Steps {
  /** The steps run in this order. */
  readonly steps: readonly Step[];
  end(): Promise<void>;
}

export interface Step {
  readonly scenario: string;
  /** The API under test is the first of these that the client sends. */
  readonly apis: readonly string[];
  /** Throws if the step fails. It may return a note for the report. */
  run(): Promise<string | undefined>;
}

/** Thrown by a step that the client does not support. The step is reported as skipped. */
export class Unsayable extends Error {}
