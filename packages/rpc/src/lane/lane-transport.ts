import type { Logger, MessageStream, Traffic, Transport } from '@moldau/core';
import { LaneAttempt, type LaneAttemptOptions } from './lane-attempt.ts';
import { RECORD_METHODS } from './lane-format.ts';

export interface LaneTransportOptions extends LaneAttemptOptions {
  /** Paths of the methods for which a lane is asked; those that carry records unless said otherwise. */
  readonly methods?: ReadonlySet<string>;
  /** Receives one warning for an address whose streams fall back to gRPC, and another only after a lane has opened there. */
  readonly logger?: Pick<Logger, 'warn'>;
}

/** New streams do not wait for a lane again where one met silence so lately. */
const SILENCE_REMEMBERED_MS = 60_000;

/** Streams that carry records in lanes, where nodes offer them; all others over gRPC. */
export class LaneTransport implements Transport {
  readonly #options: LaneTransportOptions;
  /** By address. */
  readonly #silentUntil = new Map<string, number>();
  readonly #warnedAddresses = new Set<string>();

  constructor(options: LaneTransportOptions) {
    this.#options = options;
  }

  open(address: string, method: string, traffic: Traffic): MessageStream {
    const { clock, grpc, methods = RECORD_METHODS } = this.#options;
    if (!methods.has(method) || this.#isSilent(address)) return grpc.open(address, method, traffic);
    return new LaneAttempt(address, method, traffic, this.#options, {
      metSilence: () => this.#silentUntil.set(address, clock.now() + SILENCE_REMEMBERED_MS),
      opened: () => this.#warnedAddresses.delete(address),
      fellBack: (reason) => this.#warnOfFallback(address, reason),
    }).stream;
  }

  #warnOfFallback(address: string, reason: string): void {
    if (this.#warnedAddresses.has(address)) return;
    this.#warnedAddresses.add(address);
    this.#options.logger?.warn('cannot open a lane, so records travel over gRPC, which is slower', { address, reason });
  }

  #isSilent(address: string): boolean {
    const now = this.#options.clock.now();
    for (const [other, until] of this.#silentUntil) if (until <= now) this.#silentUntil.delete(other);
    return this.#silentUntil.has(address);
  }
}
