import { RedriveStoppedError } from '@moldau/client';
import type { Ports } from '@moldau/core';
import { MoldauError } from '@moldau/core';
import { HttpError } from '@moldau/operations';
import type { ClusterWorld } from '../cluster/cluster-world.ts';
import type { Scheduler } from '../kernel/scheduler.ts';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';

/** How a command has ended: with its result, with a message for the operator, or by a crash. */
export type CommandEnd<Result> = { readonly result: Result } | { readonly problem: string };

/** An operator's machine, on which each command is a process of its own. */
export class CommandMachine {
  readonly #scheduler: Scheduler;
  readonly #machine: SimulatedMachine;
  #end: ((end: CommandEnd<never>) => void) | undefined;

  constructor(world: ClusterWorld) {
    this.#scheduler = world.scheduler;
    this.#machine = world.addClient();
  }

  /** An error that the command would print with a stack trace ends the run. */
  async run<Result>(main: (ports: Ports) => Promise<Result>): Promise<CommandEnd<Result>> {
    const end = await new Promise<CommandEnd<Result>>((resolve, reject) => {
      this.#end = resolve;
      const failed = (error: Error) =>
        [MoldauError, HttpError, RedriveStoppedError].some((kind) => error instanceof kind)
          ? resolve({ problem: error.message })
          : reject(error);
      this.#machine.start((ports) => void main(ports).then((result) => resolve({ result }), failed));
    });
    await new Promise<void>((resolve) => this.#scheduler.after(0, this.#scheduler.world, 'a command exits', resolve));
    this.#machine.crash('process');
    return end;
  }

  /** Kills the present command after this time, if it still runs by then. */
  kill(afterMs: number, how: 'process' | 'power', onKilled: () => void): void {
    const { incarnation } = this.#machine;
    this.#scheduler.after(afterMs, this.#scheduler.world, 'a command is killed', () => {
      if (!incarnation?.alive) return;
      this.#machine.crash(how);
      this.#end!({ problem: 'killed' });
      onKilled();
    });
  }
}
