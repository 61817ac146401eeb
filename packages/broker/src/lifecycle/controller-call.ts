import { type Clock, Errors, type NodeId, runAfter, type StreamEnd, type Timer, type Timers } from '@moldau/core';

/** The leader of the metadata quorum, as far as this node knows. */
export interface ActiveController {
  readonly id: NodeId;
  /** Peer address, `host:port`. */
  readonly address: string;
}

/** The fields that every response of the Controller service has. */
export interface ControllerResponse {
  readonly error: number;
  readonly leaderId: number;
}

export interface ControllerCallPorts {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly activeController: () => ActiveController | undefined;
}

export type ControllerError =
  /** The request had no effect: no active controller was reached. */
  | { readonly kind: 'rejected' }
  /** The controller runs a version without this method. */
  | { readonly kind: 'unimplemented' }
  /** The request was sent without a response. It may have been executed, or may still be. */
  | { readonly kind: 'unknown' };

export interface ControllerCallOptions {
  readonly timeoutMs: number;
  /** Set for a request that is not idempotent: it is not retried once it may have been executed. */
  readonly once?: boolean;
}

/** The backoff between attempts. An election takes a few hundred milliseconds. */
const RETRY_MS = 30;
/** The backoff while no controller is known. It is shorter because the check is local. */
const NO_CONTROLLER_RETRY_MS = 10;
/** How often a pending call checks whether another controller has become active. */
const FAILOVER_CHECK_MS = 250;

export type Ended<Response> = (error: StreamEnd | undefined, response?: Response) => void;
export type Send<Response> = (
  controller: ActiveController,
  timeoutMs: number,
  ended: Ended<Response>,
) => { cancel(): void };

/** One call to the active controller, retried across controller failovers until its deadline. */
export class ControllerCall<Response extends ControllerResponse> {
  readonly #ports: ControllerCallPorts;
  readonly #once: boolean;
  readonly #deadline: number;
  readonly #send: Send<Response>;
  readonly #done: (error: ControllerError | undefined, response?: Response) => void;
  #attempt: { readonly controller: ActiveController; cancel(): void } | undefined;
  #timer: Timer | undefined;
  /** An attempt was sent and got no response. */
  #mayHaveExecuted = false;

  constructor(
    ports: ControllerCallPorts,
    { timeoutMs, once = false }: ControllerCallOptions,
    send: Send<Response>,
    done: (error: ControllerError | undefined, response?: Response) => void,
  ) {
    this.#ports = ports;
    this.#once = once;
    this.#deadline = ports.clock.now() + timeoutMs;
    this.#send = send;
    this.#done = done;
    this.#sendAttempt();
  }

  cancel(): void {
    const attempt = this.#attempt;
    this.#attempt = undefined;
    this.#timer?.cancel();
    attempt?.cancel();
  }

  #sendAttempt(): void {
    const controller = this.#ports.activeController();
    if (controller === undefined) return this.#retry(NO_CONTROLLER_RETRY_MS);
    const remainingMs = Math.max(1, this.#deadline - this.#ports.clock.now());
    const { cancel } = this.#send(controller, remainingMs, (error, response) => {
      if (this.#attempt !== attempt) return;
      this.#attempt = undefined;
      this.#timer?.cancel();
      this.#ended(error, response);
    });
    const attempt = { controller, cancel };
    this.#attempt = attempt;
    if (!this.#once) this.#after(FAILOVER_CHECK_MS, () => this.#checkForFailover(controller));
  }

  /** A stalled controller keeps its connections open, so the call polls for a new one. */
  #checkForFailover(target: ActiveController): void {
    const controller = this.#ports.activeController();
    if (controller === undefined || controller.address === target.address)
      return this.#after(FAILOVER_CHECK_MS, () => this.#checkForFailover(target));
    this.cancel();
    this.#mayHaveExecuted = true;
    this.#sendAttempt();
  }

  #ended(error: StreamEnd | undefined, response: Response | undefined): void {
    if (error === undefined && response!.error !== Errors.NOT_CONTROLLER) return this.#done(undefined, response);
    if (error === undefined || error.kind === 'unreachable') return this.#retry();
    if (error.kind === 'unimplemented' && !this.#mayHaveExecuted) return this.#done({ kind: 'unimplemented' });
    this.#mayHaveExecuted = true;
    const isPermanent = error.kind === 'unimplemented' || error.kind === 'failed';
    if (this.#once || isPermanent) this.#done({ kind: 'unknown' });
    else this.#retry();
  }

  #retry(backoffMs = RETRY_MS): void {
    if (this.#ports.clock.now() + backoffMs < this.#deadline) return this.#after(backoffMs, () => this.#sendAttempt());
    this.#done({ kind: this.#mayHaveExecuted ? 'unknown' : 'rejected' });
  }

  #after(ms: number, run: () => void): void {
    this.#timer = runAfter(this.#ports, ms, run);
  }
}
