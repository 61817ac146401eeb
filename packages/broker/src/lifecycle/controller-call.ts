import { type Clock, Errors, type Instant, type NodeId, type StreamEnd, type Timer, type Timers } from '@moldau/core';

/** Who leads the metadata quorum, as far as this node knows. */
export interface ActiveController {
  readonly id: NodeId;
  /** Peer address, `host:port`. */
  readonly address: string;
}

/** Every answer of the Controller service carries these. */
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
  /** The request changed nothing: no controller was active, or the one asked was not. */
  | { readonly kind: 'refused' }
  /** The controller is of a version without this method. */
  | { readonly kind: 'unimplemented' }
  /** The request left and no answer came: it may have been carried out, or may be later. */
  | { readonly kind: 'unknown' };

export interface ControllerCallOptions {
  readonly timeoutMs: number;
  /** The request would do harm if it arrived twice: after it has left it is not sent again. */
  readonly once?: boolean;
}

/** Pause before another controller is tried; elections take a few hundred ms. */
const RETRY_MS = 30;
/** The same while nobody is known to ask: only this node is bothered. */
const NO_CONTROLLER_RETRY_MS = 10;
/** How often a call that waits looks whether another controller has taken over. */
const FAILOVER_CHECK_MS = 250;

export type Ended<Response> = (error: StreamEnd | undefined, response?: Response) => void;
export type Send<Response> = (
  controller: ActiveController,
  timeoutMs: number,
  ended: Ended<Response>,
) => { cancel(): void };

/** One request on its way from controller to controller. */
export class ControllerCall<Response extends ControllerResponse> {
  readonly #ports: ControllerCallPorts;
  readonly #once: boolean;
  readonly #deadline: number;
  readonly #send: Send<Response>;
  readonly #done: (error: ControllerError | undefined, response?: Response) => void;
  #attempt: { readonly controller: ActiveController; cancel(): void } | undefined;
  #timer: Timer | undefined;
  /** An attempt left and had no answer. */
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

  /** A controller that stands still does not break its connections. */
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
    this.#done({ kind: this.#mayHaveExecuted ? 'unknown' : 'refused' });
  }

  #after(ms: number, run: () => void): void {
    const { clock, timers } = this.#ports;
    this.#timer = timers.at((clock.now() + ms) as Instant, run);
  }
}
