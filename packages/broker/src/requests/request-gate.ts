import { type Hold, type Instant, type Logger, type Metrics, MoldauError } from '@moldau/core';
import { type ApiName, apis, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import type { AccessRule, AccessRules, AuthorizationContext } from '@moldau/metadata';
import type { Access } from '@moldau/security';
import type { ApiHandler, RequestContext } from './api-handler.ts';
import type { Bill, ClientQuotas } from './client-quotas.ts';
import type { RequestLine } from './request-line.ts';
import type { RequestTurns } from './request-turns.ts';
import type { Requester } from './requester.ts';

export interface Asked<Name extends ApiName> {
  readonly name: Name;
  /** One that `handler` knows. gRPC has no versions: its requests count as the newest. */
  readonly version: number;
  readonly request: RequestOf<Name>;
  readonly by: Requester;
  readonly line: RequestLine;
  readonly frame?: Hold | undefined;
  /** `done` sends or holds the regions of an answer before it returns. */
  readonly takesRegions?: boolean;
}

/** Comes once: with the answer, or with the error that ended the work. */
export type Done<Name extends ApiName> = (error: MoldauError | undefined, response?: ResponseInputOf<Name>) => void;

export interface RequestGateOptions {
  /** By API key. */
  readonly handlers: ReadonlyMap<number, ApiHandler>;
  readonly rules: AccessRules<ApiName>;
  /** What the rules judge by. */
  readonly broker: Pick<AuthorizationContext, 'image' | 'configuration'> & { readonly access: Access };
  readonly turns: RequestTurns;
  readonly quotas: ClientQuotas;
  readonly now: () => Instant;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

/**
 * Every request of a client comes through here, whatever protocol it speaks. What holds for all of them is a step of
 * `handle`: who may ask, and how much, belongs before the turn.
 */
export class RequestGate {
  readonly quotas: ClientQuotas;
  readonly turns: RequestTurns;
  readonly now: () => Instant;
  readonly #options: RequestGateOptions;

  constructor(options: RequestGateOptions) {
    this.turns = options.turns;
    this.quotas = options.quotas;
    this.now = options.now;
    this.#options = options;
  }

  /** Knows which versions are served. Undefined for an API that this node does not have. */
  handler(apiKey: number): ApiHandler | undefined {
    return this.#options.handlers.get(apiKey);
  }

  /** Call it from within the line. `cancel`: the client has gone, and `done` does not come any more. */
  handle<Name extends ApiName>(asked: Asked<Name>, done: Done<Name>): { cancel(): void } {
    const { name, version, by, line } = asked;
    const api = apis[name];
    const { metrics } = this.#options;
    metrics.count('requests', 1, { api: api.name, version: by.protocol === 'grpc' ? 'grpc' : String(version) });
    const bill = this.quotas.open(asked);
    line.meter = bill?.meter;
    const work = new RequestInWork(this, asked, done, bill);
    line.goOn(() => work.begin(this.handler(api.key) as unknown as ApiHandler<Name>));
    return work;
  }

  /** Undefined: there is no access control. */
  hearing({ name, version, by }: Pick<Asked<ApiName>, 'name' | 'version' | 'by'>): AuthorizationContext | undefined {
    const { access, image, configuration } = this.#options.broker;
    const judge = access.judge(by, apis[name].name);
    return judge && { judge, image, configuration, version };
  }

  rule<Name extends ApiName>(name: Name): AccessRule<Name> {
    return this.#options.rules[name];
  }

  /** A request has come to its end. */
  measure({ name, by }: Pick<Asked<ApiName>, 'name' | 'by'>, began: Instant): void {
    this.#options.metrics.duration('request_ms', this.now() - began, { api: apis[name].name, door: by.protocol });
  }

  /** What to tell a client of something thrown `during` its request. It is logged here and nowhere else. */
  explained(thrown: unknown, during: string, { remoteAddress }: Requester): MoldauError {
    const { logger } = this.#options;
    if (thrown instanceof MoldauError) {
      logger.warn(`client ${remoteAddress}: ${during} failed: ${thrown.message}`);
      return thrown;
    }
    const { stack = String(thrown) } = thrown as Error;
    logger.error(`client ${remoteAddress}: internal error while ${during}`, { stack });
    return new MoldauError('UNKNOWN_SERVER_ERROR', during, { cause: thrown });
  }
}

/** A request with its handler, which sees it as the context. */
class RequestInWork<Name extends ApiName> implements RequestContext {
  hearing: AuthorizationContext | undefined;
  readonly #asked: Asked<Name>;
  readonly #gate: RequestGate;
  readonly #began: Instant;
  readonly #bill: Bill | undefined;
  /** Undefined once called, or when nobody waits for it any more. */
  #done: Done<Name> | undefined;
  #abandon: (() => void) | undefined;

  constructor(gate: RequestGate, asked: Asked<Name>, done: Done<Name>, bill: Bill | undefined) {
    this.#bill = bill;
    this.#gate = gate;
    this.#asked = asked;
    this.#done = done;
    this.#began = gate.now();
  }

  get apiVersion(): number {
    return this.#asked.version;
  }

  get by(): Requester {
    return this.#asked.by;
  }

  get frame(): Hold | undefined {
    return this.#asked.frame;
  }

  get bytesMax(): number | undefined {
    return this.#bill?.bytesMax;
  }

  get takesRegions(): boolean {
    return this.#asked.takesRegions ?? false;
  }

  /** The rule is heard in the request's turn, so by the newest image (W16), and the handler runs only after it (W10). */
  begin({ handle }: ApiHandler<Name>): void {
    const { name, request } = this.#asked;
    const reply = (response: ResponseInputOf<Name>) => this.#end(undefined, response);
    try {
      this.hearing = this.#gate.hearing(this.#asked);
      const ruling = this.hearing && this.#gate.rule(name)(request, this.hearing);
      if (ruling === undefined) handle(request, this, reply);
      else if ('response' in ruling) reply(ruling.response);
      else
        handle(
          ruling.request,
          this,
          this.later((response) => reply(ruling.complete(response))),
        );
    } catch (error) {
      this.failed(error);
    }
  }

  whenAbandoned(abandon: () => void): void {
    this.#abandon = abandon;
  }

  readonly failed = (error: unknown): void => {
    const { name, version, by } = this.#asked;
    this.#end(this.#gate.explained(error, `handling ${apis[name].name} v${version}`, by));
  };

  continueWith(step: () => void): void {
    this.#asked.line.goOn(this.later(step));
  }

  later<Args extends unknown[]>(work: (...args: Args) => void): (...args: Args) => void {
    return (...args) => {
      try {
        work(...args);
      } catch (error) {
        this.failed(error);
      }
    };
  }

  cancel(): void {
    if (this.#done === undefined) return;
    this.#done = undefined;
    this.#abandon?.();
  }

  #end(error: MoldauError | undefined, response?: ResponseInputOf<Name>): void {
    const done = this.#done;
    if (done === undefined) return;
    this.#done = undefined;
    this.#gate.measure(this.#asked, this.#began);
    if (this.#bill === undefined) done(error, response);
    else this.#settle(this.#bill, () => done(error, response && this.#bill!.settle(response)));
  }

  /** An answer that comes later is written outside of the line, and takes the time of the loop all the same. */
  #settle({ meter }: Bill, answer: () => void): void {
    const began = this.#gate.now();
    answer();
    if (!this.#asked.line.isWorking) meter?.(this.#gate.now() - began);
  }
}
