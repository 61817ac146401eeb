import type { FrameMemory } from '@moldau/core';

/** One run of a process, from its start to its crash or shutdown. Its pending events are dropped when it ends. */
export class Incarnation {
  /** The name of the machine, such as `node-1` or `client-3`, or `world` for the simulator itself. */
  readonly name: string;
  /** Unique within a run. */
  readonly number: number;
  alive = true;
  /** The process is paused, and its events are held, until this time. */
  heldUntil = 0;
  /** The size of the largest message that has reached it. */
  largestMessageBytes = 0;
  /** The memory into which its incoming messages are copied. */
  frames: FrameMemory | undefined;

  constructor(name: string, number: number) {
    this.name = name;
    this.number = number;
  }
}

/** Thrown by the `Halt` port to unwind the stack of a process that has already ended. */
export class Halted extends Error {
  override readonly name = 'Halted';
}
