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

/** The timeout is short because later ISR changes wait until the pending request has ended. */
const ALTER_PARTITION_TIMEOUT_MS = 2000;

/** Sends calls to whichever controller is active. */
export class ControllerChannel {
  readonly #options: ControllerChannelOptions;

  constructor(options: ControllerChannelOptions) {
    this.#options = options;
  }

  get activeController(): ActiveController | undefined {
    return this.#options.activeController();
  }

  /**
   * Calls the active controller, and retries across failovers until there is a response or the timeout expires. `done`
   * is not called after `cancel`.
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
   * Sends an AlterPartition request without retries, because the rejection of a retry would not show whether the first
   * attempt was applied (P10). `done` receives undefined if the change may have been applied. That includes
   * NOT_CONTROLLER, because a controller can be deposed while it writes.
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
