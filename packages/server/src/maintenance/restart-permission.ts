import type { ControllerChannel } from '@moldau/broker';
import { Errors, errorInfo, instantAfter, type NodeId, type Ports, runAfter } from '@moldau/core';
import { messages, methods } from '@moldau/rpc';

type Response = messages.peer.RestartResponse;
const Response = messages.peer.RestartResponse;

const CALL_TIMEOUT_MS = 2_000;
const POLL_MS = 100;
/** How long a node with a grant waits for its leaderships to move. Its controlled shutdown moves the rest. */
const HANDOVER_MS = 3_000;
/** How long an advisory result is reused, because anyone may request the probe. */
const ADVICE_MS = 250;
const LOG_INTERVAL_MS = 5_000;

export interface RestartPermissionOptions {
  readonly nodeId: NodeId;
  readonly brokerEpoch: () => number;
  readonly controller: ControllerChannel;
}

/** Finds out from the active controller whether this node may stop (O10). */
export class RestartPermission {
  readonly #options: RestartPermissionOptions;
  readonly #ports: Pick<Ports, 'clock' | 'timers' | 'logger'>;
  readonly #waits = new Set<() => void>();
  #advice: { readonly result: Promise<Response>; until: number } | undefined;

  constructor(options: RestartPermissionOptions, ports: Pick<Ports, 'clock' | 'timers' | 'logger'>) {
    this.#options = options;
    this.#ports = ports;
  }

  /** Checks whether stopping is safe now. That is only advice, because it keeps no other node from stopping. */
  check(): Promise<Response> {
    const { clock } = this.#ports;
    if (this.#advice !== undefined && clock.now() < this.#advice.until) return this.#advice.result;
    const result = new Promise<Response>((resolve) => {
      this.#request(true, (response) => {
        if (this.#advice !== undefined) this.#advice.until = clock.now() + ADVICE_MS;
        resolve(response);
      });
    });
    this.#advice = { result, until: Number.POSITIVE_INFINITY };
    return result;
  }

  /**
   * Requests a grant, and waits until this node has it and has handed over its leaderships. Resolves to false if the
   * time runs out or `endWait` is called first.
   */
  wait(timeoutMs: number): Promise<boolean> {
    const { clock, logger } = this.#ports;
    return new Promise((resolve) => {
      let last = blocked('the active controller has not responded');
      let step: { cancel(): void };
      let handoverEnds: number | undefined;
      let quietUntil = clock.now();
      const finish = () => {
        this.#waits.delete(finish);
        step.cancel();
        deadline.cancel();
        if (last.mayStop) logger.info('stopping this node is safe', { warnings: last.warnings });
        else logger.warn('stopping this node although that may not be safe', { reasons: last.blockers });
        resolve(last.mayStop);
      };
      const poll = () => {
        step = this.#request(false, (response) => {
          last = response;
          if (response.mayStop) handoverEnds ??= clock.now() + HANDOVER_MS;
          const isDone = response.mayStop && (response.hasHandedOver || clock.now() >= handoverEnds!);
          if (isDone || response.error === Errors.UNSUPPORTED_VERSION) return finish();
          if (!response.mayStop && clock.now() >= quietUntil) {
            quietUntil = instantAfter(clock.now(), LOG_INTERVAL_MS);
            logger.info('waiting until stopping is safe; SIGINT ends the wait', { reasons: response.blockers });
          }
          step = runAfter(this.#ports, POLL_MS, poll);
        });
      };
      const deadline = runAfter(this.#ports, timeoutMs, finish);
      this.#waits.add(finish);
      poll();
    });
  }

  endWait(): void {
    for (const finish of this.#waits) finish();
  }

  #request(checkOnly: boolean, done: (response: Response) => void): { cancel(): void } {
    const { nodeId, brokerEpoch, controller } = this.#options;
    const request = { nodeId, brokerEpoch: brokerEpoch(), checkOnly };
    const options = { timeoutMs: CALL_TIMEOUT_MS };
    return controller.call(methods.Controller.RequestRestart, request, options, (error, response) => {
      if (error?.kind === 'unimplemented')
        done(blocked('the version of the active controller cannot check restarts', Errors.UNSUPPORTED_VERSION));
      else if (error !== undefined) done(blocked('no active controller responds'));
      else done(response!.error === Errors.NONE ? response! : blocked(errorInfo(response!.error).meaning));
    });
  }
}

function blocked(reason: string, error: number = Errors.NONE): Response {
  return Response.create({ error, blockers: [reason] });
}
