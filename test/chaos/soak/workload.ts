import type { ApplicationProcesses } from '../kit/application-processes.ts';
import type { Monitor } from './monitor.ts';
import type { Nodes } from './nodes.ts';

/** What the workloads of a soak share. */
export interface Soak {
  readonly nodes: Nodes;
  readonly monitor: Monitor;
  /** It is disposed of when the soak ends. */
  readonly resources: AsyncDisposableStack;
  /** The applications whose processes are killed. */
  readonly applications: ApplicationProcesses<{ readonly kind: string }>[];
}

/** Stops a workload, and throws unless its result is complete. */
export type Finish = () => Promise<void>;
