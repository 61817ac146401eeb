import type { FrameMemory } from '@moldau/core';

/** One incarnation of a process, from start to crash or close. What was meant for it dies with it. */
export class Life {
  /** `node-1`, `client-3`, `world`. */
  readonly name: string;
  /** Differs for every life of a run. */
  readonly number: number;
  alive = true;
  /** Its events wait until this time: the process is paused or its loop is stuck. */
  heldUntil = 0;
  /** Where the messages are put that reach it. */
  frames: FrameMemory | undefined;

  constructor(name: string, number: number) {
    this.name = name;
    this.number = number;
  }
}

/** What `Halt` throws: the life has ended already, whatever still unwinds does not matter. */
export class Halted extends Error {
  override readonly name = 'Halted';
}
