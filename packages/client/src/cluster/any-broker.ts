import { type Instant, invalidCall, MoldauError, type StreamEnd, type Timer } from '@moldau/core';
import { call, type Method, type messages, methods, type Sendable } from '@moldau/rpc';
import type { ClientPorts } from '../client-ports.ts';

export interface AnyBrokerOptions {
  /** Where to begin, and where to return to when all that was learnt is gone. */
  readonly bootstrap: readonly string[];
  readonly requestTimeoutMs: number;
  readonly retryBackoffMs: number;
  readonly retryBackoffMaxMs: number;
}

export interface BrokerCallOptions<Response> {
  /** For everything, retries included. */
  readonly timeoutMs: number;
  /** Ask the next broker as well when one is silent for so long. Only for calls that change nothing. */
  readonly hedgeAfterMs?: number;
  /** Each time begin with another broker: the favourite may be cut off from the rest, and answer at once what was true. */
  readonly roundRobin?: boolean;
  /** The answer says that it may be another one later: ask again while there is time. */
  readonly again?: (response: Response) => boolean;
  /** Only this broker, and only once. An attempt that ends during the DNS lookup does not count. */
  readonly address?: string;
}

/** `repeated`: an earlier attempt broke off, and may have done what was asked. */
export type CallDone<Response> = (
  error: MoldauError | undefined,
  response: Response | undefined,
  repeated: boolean,
) => void;

/** Unary calls that any broker can answer: one that is gone costs no more than the time to notice. */
export class AnyBroker {
  readonly #ports: ClientPorts;
  readonly #options: AnyBrokerOptions;
  #known: readonly string[] = [];
  /** Answered last, so it is asked first. */
  #favourite: string | undefined;
  #turn = 0;
  #principal: string | undefined;
  readonly #closing = new AbortController();

  constructor(ports: ClientPorts, options: AnyBrokerOptions) {
    this.#ports = ports;
    this.#options = options;
  }

  /** Aborts when nobody waits for answers any more. */
  get closing(): AbortSignal {
    return this.#closing.signal;
  }

  /** Of this client, from the last Metadata response. */
  get principal(): string | undefined {
    return this.#principal;
  }

  close(): void {
    this.#closing.abort(invalidCall('the client is closed'));
  }

  /** Brokers that are up, as far as somebody said. */
  learn(addresses: readonly string[]): void {
    this.#known = addresses;
  }

  /** The brokers that are up, or the bootstrap addresses while none is known. */
  get addresses(): readonly string[] {
    return this.#known.length > 0 ? this.#known : this.#options.bootstrap;
  }

  call<Request, Response>(
    method: Method<Request, Response>,
    request: Sendable<Request>,
    options: BrokerCallOptions<Response>,
    done: CallDone<Response>,
  ): { cancel(): void } {
    const { address } = options;
    const any = options.roundRobin ? () => this.#roundRobinAddresses() : () => this.#addresses();
    const addresses = address === undefined ? any : () => [address];
    const attempt = (target: string, timeoutMs: number, ended: (error?: StreamEnd, response?: Response) => void) =>
      call(this.#ports.transport, target, method, request, { ...this.#ports, timeoutMs }, (error, response) => {
        if (error === undefined) this.#favourite = target;
        else if (this.#favourite === target) this.#favourite = undefined;
        if (error === undefined && method.path === methods.Admin.Metadata.path)
          this.#principal = (response as messages.client.MetadataResponse).principal;
        ended(error, response);
      });
    const hasMetBrokers = () => this.#known.length > 0;
    return new BrokerCall({ ...this.#options, ...options, hasMetBrokers }, this.#ports, addresses, attempt, done);
  }

  #roundRobinAddresses(): string[] {
    const all = this.#addresses().toSorted();
    const first = this.#turn++ % all.length;
    return [...all.slice(first), ...all.slice(0, first)];
  }

  #addresses(): string[] {
    const favourite = this.#favourite === undefined ? [] : [this.#favourite];
    return [...new Set([...favourite, ...this.#known, ...this.#options.bootstrap])];
  }
}

export const LOOK_AT_CLUSTER =
  'does the cluster run with a majority of its controllers, and is this one of its client ports? Name several brokers: one may be down';

const LOOK_AT_LOGIN =
  'look at security.protocol, sasl.mechanism, username and password; the command line takes them from --config FILE or --user NAME';

type Attempt<Response> = (
  address: string,
  timeoutMs: number,
  ended: (error?: StreamEnd, response?: Response) => void,
) => { cancel(): void };

interface Call<Response> extends AnyBrokerOptions, BrokerCallOptions<Response> {
  /** So one that lacks a method is of an older version, and not something else. */
  readonly hasMetBrokers: () => boolean;
}

/** One call: round after round through the addresses until there is an answer to keep or the time is over. */
class BrokerCall<Response> {
  readonly #options: Call<Response>;
  readonly #ports: ClientPorts;
  readonly #addresses: () => string[];
  readonly #attempt: Attempt<Response>;
  readonly #done: CallDone<Response>;
  readonly #deadline: Instant;
  readonly #open = new Set<{ cancel(): void }>();
  readonly #end: Timer;
  #next: Timer | undefined;
  #round: string[] = [];
  #rounds = 0;
  #finished = false;
  #repeated = false;
  /** A broker does not know the method. */
  #lacksMethod = false;
  #answer: Response | undefined;
  #problem = '';

  constructor(
    options: Call<Response>,
    ports: ClientPorts,
    addresses: () => string[],
    attempt: Attempt<Response>,
    done: CallDone<Response>,
  ) {
    this.#options = options;
    this.#ports = ports;
    this.#addresses = addresses;
    this.#attempt = attempt;
    this.#done = done;
    this.#deadline = (ports.clock.now() + options.timeoutMs) as Instant;
    this.#end = ports.timers.at(this.#deadline, () => this.#finish(this.#answer));
    this.#ask();
  }

  /** `done` is not called any more. */
  cancel(): void {
    this.#finished = true;
    this.#end.cancel();
    this.#next?.cancel();
    for (const attempt of this.#open) attempt.cancel();
  }

  #ask(): void {
    this.#next?.cancel();
    if (this.#round.length === 0) this.#round = this.#addresses();
    const address = this.#round.shift();
    if (address === undefined || this.#finished) return;
    const left = Math.max(this.#deadline - this.#ports.clock.now(), 0);
    const attempt = this.#attempt(address, Math.min(left, this.#options.requestTimeoutMs), (error, response) => {
      this.#open.delete(attempt);
      if (!this.#finished) this.#ended(address, error, response);
    });
    this.#open.add(attempt);
    const { hedgeAfterMs } = this.#options;
    if (hedgeAfterMs !== undefined && this.#round.length > 0) this.#askAfter(hedgeAfterMs);
  }

  #ended(address: string, error: StreamEnd | undefined, response: Response | undefined): void {
    if (error === undefined) {
      if (!this.#options.again?.(response as Response)) return this.#finish(response);
      this.#answer = response;
    } else {
      if (error.kind !== 'unreachable') this.#repeated = true;
      const why = 'message' in error ? error.message : error.kind;
      this.#problem = why.includes(address) ? why : `${address}: ${why}`;
      if (error.kind === 'failed' && error.refusal === 'login') return this.#refused();
      this.#lacksMethod ||= error.kind === 'unimplemented';
      const isResolving = error.kind === 'unreachable' && error.isResolving;
      if (error.kind === 'failed' || (this.#options.address !== undefined && !isResolving))
        return this.#finish(undefined);
    }
    if (this.#open.size > 0) return;
    if (this.#round.length > 0 && error !== undefined) return this.#ask();
    if (this.#lacksMethod) return this.#finish(this.#answer);
    const { retryBackoffMs, retryBackoffMaxMs } = this.#options;
    this.#askAfter(Math.min(retryBackoffMs * 2 ** this.#rounds++, retryBackoffMaxMs));
  }

  #refused(): void {
    this.cancel();
    this.#done(
      new MoldauError('SASL_AUTHENTICATION_FAILED', this.#problem, { hint: LOOK_AT_LOGIN }),
      undefined,
      this.#repeated,
    );
  }

  #askAfter(ms: number): void {
    this.#next?.cancel();
    this.#next = this.#ports.timers.at((this.#ports.clock.now() + ms) as Instant, () => this.#ask());
  }

  #finish(response: Response | undefined): void {
    this.cancel();
    if (response !== undefined) return this.#done(undefined, response, this.#repeated);
    const asked = this.#options.address ?? this.#addresses().join(', ');
    const why = this.#problem || `no answer within ${Math.round(this.#options.timeoutMs)} ms`;
    const isOld = this.#lacksMethod && this.#options.hasMetBrokers();
    const error = isOld
      ? new MoldauError('UNSUPPORTED_VERSION', asked, { detail: why, hint: 'upgrade the brokers to this version' })
      : new MoldauError('BROKER_NOT_AVAILABLE', asked, { detail: why, hint: LOOK_AT_CLUSTER });
    this.#done(error, undefined, this.#repeated);
  }
}
