import {
  type FileSystem,
  type FrameMemory,
  type Halt,
  type Logger,
  type MemoryBudget,
  type Metrics,
  type ObjectStore,
  type Ports,
  type StateStore,
  StoppedParts,
  type Transport,
} from '@moldau/core';
import { socketDial } from '@moldau/kafka-client/sockets';
import { systemFiles } from './disk/file-system.ts';
import { systemClock } from './process/clock.ts';
import { systemOffload } from './process/offload.ts';
import { systemRandom } from './process/random.ts';
import { SystemTimers } from './process/timers.ts';

/** The real I/O ports of a node. The simulator provides simulated ones instead. */
export function systemPorts(own: {
  readonly frames: FrameMemory;
  readonly memory: MemoryBudget;
  readonly state: StateStore;
  readonly transport: Transport;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly halt: Halt;
  readonly files?: FileSystem;
  readonly objectStore?: ObjectStore | undefined;
}): Ports {
  const time = { clock: systemClock, timers: new SystemTimers(systemClock) };
  return {
    ...own,
    ...time,
    stoppedParts: new StoppedParts({ ...own, ...time }),
    random: systemRandom,
    files: own.files ?? systemFiles,
    dial: socketDial,
    offload: systemOffload,
    pause: () => new Promise((resolve) => setImmediate(resolve)),
  };
}
