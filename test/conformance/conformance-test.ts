import type { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import type { ReferenceClient } from './reference-client.ts';

/** The cluster and the reference client that all tests share. */
export interface TestContext {
  readonly cluster: ProcessCluster;
  readonly reference: ReferenceClient;
}

/** The test of one third-party client or tool. `--client` selects it by name. */
export interface ConformanceTest {
  readonly name: string;
  /** Installs the software if it is missing, and resolves to its version. Throws if the installation fails. */
  install(): Promise<string>;
  begin(context: TestContext): Promise<Steps>;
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
export class Unsupported extends Error {}
