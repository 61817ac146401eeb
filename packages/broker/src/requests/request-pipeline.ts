import {
  type Hold,
  type Instant,
  type Logger,
  type MemoryBudget,
  type Metrics,
  MoldauError,
  type Part,
  type Reservation,
  type ResponseAccount,
} from '@moldau/core';
import { type ApiName, apis, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import type { AccessRule, AccessRules, AuthorizationContext } from '@moldau/metadata';
import type { Access } from '@moldau/security';
import type { ApiHandler, RequestContext } from './api-handler.ts';
import type { ClientQuotas, QuotaCharge } from './client-quotas.ts';
import { RETAINED_BYTES_MAX, type RequestQueue } from './request-queue.ts';
import type { RequestScheduler } from './request-scheduler.ts';
import type { Requester } from './requester.ts';

/** The memory that a request occupies. */
export interface RequestMemory {
  /** It is dropped when the request is consumed, because it references the request's memory even after its release. */
  frame?: Hold | undefined;
  /** The size of the request, if it may be large. */
  readonly bytes?: number | undefined;
  /** It is released when the handler has consumed the request, and at the latest with the response. */
  readonly reservation?: Reservation | undefined;
}

export interface IncomingRequest<Name extends ApiName> extends RequestMemory {
  readonly name: Name;
  /** A version that the API's handler supports. gRPC requests use the latest one. */
  readonly version: number;
  readonly request: RequestOf<Name>;
  readonly requester: Requester;
  readonly queue: RequestQueue;
  /** The account of the connection, which settles it when the responses are sent. */
  readonly responses: ResponseAccount;
  /** Receives the holds on the memory of the response, if the connection can release them after sending it, and its charge. */
  readonly outgoing?: { holds: readonly Hold[] | undefined; chargedBytes: number };
  /**
   * Whether the response may refer to ranges of segment files (`FileRegion`) instead of copying records. If so, `done`
   * must send them or call their `hold` before it returns.
   */
  readonly takesRegions?: boolean;
}

/** Called once, with the response or with the error that failed the request. */
export type Done<Name extends ApiName> = (error: MoldauError | undefined, response?: ResponseInputOf<Name>) => void;

export interface RequestPipelineOptions {
  /** The request handlers by API key. */
  readonly handlers: ReadonlyMap<number, ApiHandler>;
  readonly rules: AccessRules<ApiName>;
  /** The state that the access rules read. */
  readonly broker: Pick<AuthorizationContext, 'image' | 'configuration'> & { readonly access: Access };
  readonly requestScheduler: RequestScheduler;
  readonly quotas: ClientQuotas;
  readonly memory: MemoryBudget;
  readonly now: () => Instant;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

/**
 * Every client request passes through here, in both protocols. The pipeline applies what all APIs share: quotas,
 * scheduling, authorization, metrics and error handling.
 */
export class RequestPipeline {
  readonly quotas: ClientQuotas;
  readonly requestScheduler: RequestScheduler;
  readonly memory: MemoryBudget;
  readonly now: () => Instant;
  readonly #options: RequestPipelineOptions;

  constructor(options: RequestPipelineOptions) {
    this.requestScheduler = options.requestScheduler;
    this.quotas = options.quotas;
    this.memory = options.memory;
    this.now = options.now;
    this.#options = options;
  }

  /** Returns the handler of an API, or undefined if this node does not serve it. */
  handler(apiKey: number): ApiHandler | undefined {
    return this.#options.handlers.get(apiKey);
  }

  /**
   * Starts a request. Call it from a task that `incoming.queue` is running. Call `cancel` on the result when the client
   * disconnects; `done` is not called after that.
   */
  handle<Name extends ApiName>(incoming: IncomingRequest<Name>, done: Done<Name>): { cancel(): void } {
    const { name, version, requester, queue } = incoming;
    const api = apis[name];
    const { metrics } = this.#options;
    metrics.count('requests', 1, { api: api.name, version: requester.protocol === 'grpc' ? 'grpc' : String(version) });
    const charge = this.quotas.open(incoming);
    queue.meter = charge?.meter;
    const work = new InFlightRequest(this, incoming, done, charge);
    queue.addContinuation(() => work.begin(this.handler(api.key) as unknown as ApiHandler<Name>));
    return work;
  }

  /** Returns the authorization context of a request, or undefined if authorization is disabled. */
  auth({
    name,
    version,
    requester,
  }: Pick<IncomingRequest<ApiName>, 'name' | 'version' | 'requester'>): AuthorizationContext | undefined {
    const { access, image, configuration } = this.#options.broker;
    const authorizer = access.forRequest(requester, apis[name].name);
    return authorizer && { authorizer, image, configuration, version };
  }

  rule<Name extends ApiName>(name: Name): AccessRule<Name> {
    return this.#options.rules[name];
  }

  recordLatency({ name, requester }: Pick<IncomingRequest<ApiName>, 'name' | 'requester'>, began: Instant): void {
    this.#options.metrics.duration('request_ms', this.now() - began, {
      api: apis[name].name,
      door: requester.protocol,
    });
  }

  logEviction(reason: string, { remoteAddress }: Requester): void {
    this.#options.logger.warn(`client ${remoteAddress} ${reason}; stream closed`);
  }

  /** Logs an exception from a request, and returns the error for the client. Callers must not log it again. */
  reportError(thrown: unknown, during: string, { remoteAddress }: Requester): MoldauError {
    const { logger } = this.#options;
    if (thrown instanceof MoldauError) {
      logger.warn(`client ${remoteAddress}: ${during} failed: ${thrown.message}`);
      return thrown;
    }
    const { stack = String(thrown) } = thrown as Error;
    logger.error(`client ${remoteAddress}: internal error while ${during}`, { stack });
    return new MoldauError('UNKNOWN_SERVER_ERROR', `internal broker error while ${during}`, { cause: thrown });
  }
}

/** A request that is being handled. Its handler receives it as the `RequestContext`. */
class InFlightRequest<Name extends ApiName> implements RequestContext {
  auth: AuthorizationContext | undefined;
  readonly #incoming: IncomingRequest<Name>;
  readonly #pipeline: RequestPipeline;
  readonly #began: Instant;
  readonly #charge: QuotaCharge | undefined;
  /** The completion callback. Undefined once it has been called or the request was canceled. */
  #done: Done<Name> | undefined;
  #abandon: (() => void) | undefined;
  #retainedBytes: number;

  constructor(
    pipeline: RequestPipeline,
    incoming: IncomingRequest<Name>,
    done: Done<Name>,
    charge: QuotaCharge | undefined,
  ) {
    this.#charge = charge;
    this.#pipeline = pipeline;
    this.#incoming = incoming;
    this.#done = done;
    this.#began = pipeline.now();
    this.#retainedBytes = incoming.reservation === undefined ? (incoming.bytes ?? 0) : 0;
    incoming.queue.retain(this.#retainedBytes);
  }

  get apiVersion(): number {
    return this.#incoming.version;
  }

  get requester(): Requester {
    return this.#incoming.requester;
  }

  get connection(): object {
    return this.#incoming.queue;
  }

  get frame(): Hold | undefined {
    return this.#incoming.frame;
  }

  get responseMemory(): ResponseAccount {
    return this.#incoming.responses;
  }

  get bytesMax(): number | undefined {
    return this.#charge?.bytesMax;
  }

  get takesRegions(): boolean {
    return this.#incoming.takesRegions ?? false;
  }

  /**
   * Authorizes when the request is dequeued, so that the latest ACLs apply (W16), and only then runs the handler (W10).
   */
  begin({ handle }: ApiHandler<Name>): void {
    const { name, request, reservation } = this.#incoming;
    reservation?.started();
    const reply = (response: ResponseInputOf<Name>) => this.#end(undefined, response);
    try {
      this.auth = this.#pipeline.auth(this.#incoming);
      const decision = this.auth && this.#pipeline.rule(name)(request, this.auth);
      if (decision === undefined) handle(request, this, reply);
      else if ('response' in decision) reply(decision.response);
      else
        handle(
          decision.request,
          this,
          this.guard((response) => reply(decision.complete(response))),
        );
    } catch (error) {
      this.failed(error);
    }
  }

  pauseUntilConsumed(): void {
    this.#retainedBytes += RETAINED_BYTES_MAX;
    this.#incoming.queue.retain(RETAINED_BYTES_MAX);
  }

  consumed(): void {
    this.#incoming.frame = undefined;
    this.#returnMemory(this.#incoming.reservation?.isOversized);
  }

  #returnMemory(keepsReservation = false): void {
    const { reservation, queue } = this.#incoming;
    if (!keepsReservation) reservation?.release();
    if (this.#retainedBytes > 0) queue.retain(-this.#retainedBytes);
    this.#retainedBytes = 0;
  }

  chargeResponse(records: readonly Part[]): void {
    const { responses, outgoing } = this.#incoming;
    const bytes = responses.charge(records);
    if (outgoing !== undefined) outgoing.chargedBytes = bytes;
  }

  releaseWhenSent(holds: readonly Hold[]): void {
    const { outgoing } = this.#incoming;
    if (outgoing !== undefined) outgoing.holds = holds;
  }

  whenAbandoned(abandon: () => void): void {
    this.#abandon = abandon;
  }

  whenDisconnected(disconnected: () => void): () => void {
    return this.#incoming.queue.whenClosed(disconnected);
  }

  readonly failed = (error: unknown): void => {
    const { name, version, requester } = this.#incoming;
    this.#end(this.#pipeline.reportError(error, `handling ${apis[name].name} v${version}`, requester));
  };

  continueWith(step: () => void): void {
    this.#incoming.queue.addContinuation(this.guard(step));
  }

  guard<Args extends unknown[]>(work: (...args: Args) => void): (...args: Args) => void {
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
    this.#returnMemory();
    this.#pipeline.recordLatency(this.#incoming, this.#began);
    if (this.#charge === undefined) done(error, response);
    else this.#settle(this.#charge, () => done(error, response && this.#charge!.settle(response)));
  }

  /** Runs `respond` and charges its duration to the request quota, unless the queue is already measuring this time. */
  #settle({ meter }: QuotaCharge, respond: () => void): void {
    const began = this.#pipeline.now();
    respond();
    if (!this.#incoming.queue.isWorking) meter?.(this.#pipeline.now() - began);
  }
}
