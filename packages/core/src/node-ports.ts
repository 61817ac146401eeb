import type { MemoryBudget } from './memory/memory-budget.ts';
import type {
  Clock,
  Dial,
  FileSystem,
  FrameMemory,
  Halt,
  Logger,
  Metrics,
  ObjectStore,
  Offload,
  Random,
  StateStore,
  Timers,
  Transport,
  Yield,
} from './ports.ts';
import type { StoppedParts } from './stopped-parts.ts';

/** All I/O ports that a node needs. */
export interface Ports {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  readonly files: FileSystem;
  readonly state: StateStore;
  readonly transport: Transport;
  readonly dial: Dial;
  /** Undefined unless `remote.log.storage.url` is set. */
  readonly objectStore?: ObjectStore | undefined;
  readonly frames: FrameMemory;
  readonly memory: MemoryBudget;
  readonly stoppedParts: StoppedParts;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly offload: Offload;
  readonly pause: Yield;
  readonly halt: Halt;
}
