import { type Clock, Errors, type Timers, type Transport } from '@moldau/core';
import { call, type Method, type messages, methods, type Sendable } from '@moldau/rpc';
import {
  type ActiveController,
  ControllerCall,
  type ControllerCallOptions,
  type ControllerError,
  type ControllerResponse,
  type Ended,
} from './controller-call.ts';

export interface ControllerChannelOptions {
  readonly transport: Transport;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly activeController: () => ActiveController | undefined;
}

/** Of a proposal: the next one waits for it. */
const ALTER_PARTITION_TIMEOUT_MS = 2000;

/** Calls to the active controller, wherever it moves. */
export class ControllerChannel {
  readonly #options: ControllerChannelOptions;

  constructor(options: ControllerChannelOptions) {
    this.#options = options;
  }

  get activeController(): ActiveController | undefined {
    return this.#options.activeController();
  }

  /**
   * Asks the active controller, and the next one when it is gone, until there is an answer or the time is over. `done` does
   * not come after a cancel.
   */
  call<Request, Response extends ControllerResponse>(
    method: Method<Request, Response>,
    request: Sendable<Request>,
    options: ControllerCallOptions,
    done: (error: ControllerError | undefined, response?: Response) => void,
  ): { cancel(): void } {
    const send = (controller: ActiveController, timeoutMs: number, ended: Ended<Response>) => {
      const { transport, clock, timers } = this.#options;
      return call(transport, controller.address, method, request, { timeoutMs, clock, timers }, ended);
    };
    return new ControllerCall(this.#options, options, send, done);
  }

  /**
   * One attempt, since the answer to a proposal speaks of that attempt only (P10). `done` without a response: it may have
   * been carried out, also after NOT_CONTROLLER, for a controller may lose its office while it writes.
   */
  alterPartition(
    request: Sendable<messages.peer.AlterPartitionRequest>,
    done: (response: messages.peer.AlterPartitionResponse | undefined) => void,
  ): void {
    const { transport, clock, timers } = this.#options;
    const controller = this.activeController;
    if (controller === undefined) {
      timers.at(clock.now(), () => done(undefined));
      return;
    }
    const options = { timeoutMs: ALTER_PARTITION_TIMEOUT_MS, clock, timers };
    call(transport, controller.address, methods.Controller.AlterPartition, request, options, (_error, response) => {
      done(response?.error === Errors.NOT_CONTROLLER ? undefined : response);
    });
  }
}
