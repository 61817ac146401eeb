import type { FileSystem, FrameMemory, Halt, Logger, Metrics, Ports, StateStore, Transport } from '@moldau/core';
import { systemFiles } from './disk/file-system.ts';
import { systemClock } from './process/clock.ts';
import { systemOffload } from './process/offload.ts';
import { systemRandom } from './process/random.ts';
import { SystemTimers } from './process/timers.ts';

/** The world as it is: what a shipped node is given where a simulated one gets a made-up world. */
export function systemPorts(own: {
  readonly frames: FrameMemory;
  readonly state: StateStore;
  readonly transport: Transport;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly halt: Halt;
  readonly files?: FileSystem;
}): Ports {
  return {
    ...own,
    clock: systemClock,
    timers: new SystemTimers(systemClock),
    random: systemRandom,
    files: own.files ?? systemFiles,
    offload: systemOffload,
    pause: () => new Promise((resolve) => setImmediate(resolve)),
  };
}
