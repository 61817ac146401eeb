import {
  type Clock,
  countBoundReached,
  type ErrorCode,
  Errors,
  errorFields,
  type Instant,
  instantAfter,
  type Logger,
  type Metrics,
  type Offset,
  ReplicatedMachineHost,
  type Timers,
  type Timestamp,
} from '@moldau/core';
import type { ImageDelta } from '@moldau/metadata';
import type { Compression } from '@moldau/records';
import type {
  Caller,
  CoordinatorDecision,
  CoordinatorEffect,
  CoordinatorShard,
  Moment,
  ShardMarker,
} from './coordinator-shard.ts';
import { PendingCalls } from './pending-calls.ts';
import { type PendingResponses, ResponseDeadlines } from './response-deadlines.ts';
import { type RecordFormat, ShardLoader } from './shard-loader.ts';
import type { ShardLog } from './shard-log.ts';
import { bytesOf, ShardWriter } from './shard-writer.ts';

/** The settings and I/O ports shared by all shards of an internal topic. */
export interface ShardEnvironment<Entry> {
  readonly format: RecordFormat<Entry>;
  readonly compression: Compression;
  /** The read size during loading. */
  readonly bytesPerRead: number;
  /** A response that waits this long for the replicas becomes COORDINATOR_NOT_AVAILABLE: the outcome is unknown. */
  readonly commitTimeoutMs: number;
  /** Wall-clock time for retention checks. It is 0 for an hour after the clock jumps, so that nothing expires. */
  readonly retentionTime: () => Timestamp;
  /** A shard rejects requests while it retains this much for requests that have timed out. */
  readonly overdueBytesMax: number;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

/** The events of a shard that its owner acts on. */
export interface ShardEvents {
  serving(): void;
  /** An error has left the shard unusable. Only a new shard can serve the partition. */
  failed(reason: string): void;
  /** An append has shown that the leadership is over, and the shard has closed. */
  deposed(): void;
}

type ResponseEffect<Reply> = Extract<CoordinatorEffect<Reply>, { readonly type: 'response' }>;
type Respond<Reply> = (reply: Reply | ErrorCode) => void;

/** The delay before a tick (the shard's time-driven work) is retried after a failed append. */
const RETRY_MS = 100;

/**
 * Runs one shard (the coordinator for one partition of an internal topic) for one leader epoch. It loads the log and
 * serves requests once all of it is committed. When the leadership ends, the state is discarded, and the next leader
 * loads it from the log.
 */
export class ShardHost<Input, Entry, Reply extends object> {
  readonly #shard: CoordinatorShard<Input, Entry, Reply>;
  readonly #log: ShardLog;
  readonly #environment: ShardEnvironment<Entry>;
  readonly #events: ShardEvents;
  readonly #writer: ShardWriter<Entry>;
  readonly #loader: ShardLoader<Entry>;
  readonly #pendingCalls: PendingCalls;
  #machine: ReplicatedMachineHost<ReturnType<ShardWriter<Entry>['encode']>, CoordinatorEffect<Reply>> | undefined;
  #loadEnded: () => void = () => {};
  /** Transaction markers that arrived during loading. They are replayed after the older records. */
  readonly #laterMarkers: ShardMarker[] = [];
  #state: 'loading' | 'loaded' | 'serving' | 'unusable' | 'closed' = 'loading';
  readonly #callers = new Map<Caller, Respond<Reply>>();
  #lastCaller = 0;
  readonly #deadlines: ResponseDeadlines;
  #loadedAt = 0 as Instant;
  /** When the latest successful check that this broker still leads the partition began. */
  #provenAt = Number.NEGATIVE_INFINITY;

  /** Overrides the shard's own deadline after a tick that wrote records, because more work may be waiting. */
  #tickAgainAt: Instant | undefined;
  #noTickBefore = 0 as Instant;

  constructor(
    shard: CoordinatorShard<Input, Entry, Reply>,
    log: ShardLog,
    environment: ShardEnvironment<Entry>,
    events: ShardEvents,
  ) {
    this.#events = events;
    this.#shard = shard;
    this.#log = log;
    this.#environment = environment;
    this.#pendingCalls = new PendingCalls(environment);
    this.#deadlines = new ResponseDeadlines(environment, (caller) =>
      this.#respond(caller, Errors.COORDINATOR_NOT_AVAILABLE),
    );
    const replay = shard.replay.bind(shard);
    this.#writer = new ShardWriter({ ...environment, log, replay });
    this.#loader = new ShardLoader({ ...environment, log, replay, done: (error) => this.#loaded(error) });
  }

  /** Calls `ended` when loading has finished, failed or been canceled. */
  load(ended: () => void): void {
    if (this.#state !== 'loading') return ended();
    this.#log.pinned++;
    this.#loadEnded = () => {
      this.#log.pinned--;
      ended();
    };
    this.#loader.start();
  }

  get isServing(): boolean {
    return this.#state === 'serving';
  }

  /** The replicas have not responded within the commit timeout, so another broker may lead by now. */
  get isStalled(): boolean {
    const { clock, commitTimeoutMs } = this.#environment;
    return this.#state === 'loaded' ? clock.now() - this.#loadedAt >= commitTimeoutMs : this.#deadlines.hasOverdue;
  }

  /** The shard, for read-only use, or undefined if it is not serving. */
  get shard(): CoordinatorShard<Input, Entry, Reply> | undefined {
    return this.isServing ? this.#shard : undefined;
  }

  /**
   * Calls `respond` exactly once. After COORDINATOR_NOT_AVAILABLE or NOT_COORDINATOR the request may still take effect,
   * so retries must be idempotent. After any other error it has no effect.
   */
  submit(input: (caller: Caller) => Input, respond: Respond<Reply>): void {
    const machine = this.#machine;
    if (machine === undefined) {
      const isEarly = this.#state === 'loading' || this.#state === 'loaded';
      const serve = () =>
        this.#machine === undefined ? respond(this.#unavailableError()) : this.submit(input, respond);
      return isEarly ? this.#pendingCalls.add(serve) : serve();
    }
    if (this.#deadlines.overdueBytes >= this.#environment.overdueBytesMax) {
      countBoundReached(this.#environment.metrics, 'coordinator-decisions');
      return respond(Errors.COORDINATOR_NOT_AVAILABLE);
    }
    const caller = ++this.#lastCaller as Caller;
    const request = input(caller);
    if (machine.isSettled && this.#serveQuery(request, respond)) return;
    this.#callers.set(caller, respond);
    this.#decide(
      (at) => this.#shard.decide(request, at),
      () => this.#respond(caller, this.#writer.appendError),
      () => this.#respond(caller, Errors.UNKNOWN_SERVER_ERROR),
    );
  }

  /** Reports that all records below `highWatermark` are committed. */
  committed(highWatermark: Offset): void {
    if (this.#state === 'loaded') this.#serve();
    else this.#machine?.committed(highWatermark);
  }

  /** Applies a transaction marker, which reaches the partition from outside the shard. */
  transactionEnded(marker: ShardMarker): void {
    if (this.#state === 'loading') this.#laterMarkers.push(marker);
    else this.#shard.replay({ type: 'marker', ...marker });
  }

  imageChanged(delta: ImageDelta): void {
    if (this.#state === 'closed' || this.#state === 'unusable') return;
    this.#shard.imageChanged(delta);
    if (this.#machine !== undefined) this.#tick();
  }

  /** Called when the leadership ends. */
  close(): void {
    if (this.#state !== 'closed') this.#end('closed', Errors.NOT_COORDINATOR);
  }

  #unavailableError(): ErrorCode {
    if (this.#state === 'closed') return Errors.NOT_COORDINATOR;
    // A shard that is stalled or has failed must make clients look up the coordinator again. After
    // COORDINATOR_LOAD_IN_PROGRESS they would keep retrying at this broker.
    return this.#state === 'unusable' || this.isStalled
      ? Errors.COORDINATOR_NOT_AVAILABLE
      : Errors.COORDINATOR_LOAD_IN_PROGRESS;
  }

  #loaded(error?: unknown): void {
    if (this.#state === 'closed') return;
    if (error !== undefined) return this.#fail('it cannot load its state', error);
    this.#state = 'loaded';
    this.#loadedAt = this.#environment.clock.now();
    for (const marker of this.#laterMarkers.splice(0)) this.transactionEnded(marker);
    this.#loadEnded();
    this.#serve();
  }

  /** Starts serving once all loaded records are committed. The next leader might lack uncommitted ones. */
  #serve(): void {
    const { highWatermark, loadEndOffset } = this.#log;
    if (highWatermark < loadEndOffset) return;
    const { clock, timers } = this.#environment;
    this.#state = 'serving';
    this.#shard.lead(this.#moment());
    this.#machine = new ReplicatedMachineHost({
      log: this.#writer,
      committed: highWatermark,
      clock,
      timers,
      nextDeadline: () => this.#nextDeadline(),
      tick: () => this.#tick(),
      deposed: () => {
        this.close();
        this.#events.deposed();
      },
    });
    this.#events.serving();
    this.#tick();
    this.#pendingCalls.release();
  }

  /** Responds from the committed state, without the queue of decisions. Returns false if the request needs that queue. */
  #serveQuery(input: Input, respond: Respond<Reply>): boolean {
    let effect: CoordinatorEffect<Reply> | undefined;
    try {
      effect = this.#shard.query?.(input, this.#environment.clock.wall())?.whenCommitted[0];
    } catch {
      return false; // The query has changed nothing. It fails again as a decision, which reports the error.
    }
    if (effect?.type !== 'response') return false;
    if (this.#needsProof(effect)) {
      this.#callers.set(effect.caller, respond);
      const pending = this.#deadlines.add([effect.caller]);
      this.#prove([effect], () => this.#deadlines.settle(pending));
    } else respond(effect.reply);
    return true;
  }

  #moment(): Moment {
    const { clock, retentionTime } = this.#environment;
    return { now: clock.now(), wall: clock.wall(), retentionTime: retentionTime() };
  }

  #nextDeadline(): Instant | undefined {
    const deadline = this.#tickAgainAt ?? this.#shard.nextDeadline();
    return deadline === undefined ? undefined : (Math.max(deadline, this.#noTickBefore) as Instant);
  }

  /** Ticks repeat as long as they write records, and yield to the event loop in between. */
  #tick(): void {
    this.#tickAgainAt = undefined;
    this.#decide(
      (at) => {
        const decision = this.#shard.tick(at);
        if (decision.records.length > 0) this.#tickAgainAt = at.now;
        return decision;
      },
      () => {
        this.#noTickBefore = instantAfter(this.#environment.clock.now(), RETRY_MS);
      },
      (error) => this.#fail('internal error', error),
    );
  }

  #decide(
    decide: (at: Moment) => CoordinatorDecision<Entry, Reply>,
    rejected: () => void,
    failed: (error: unknown) => void,
  ): void {
    let pending: PendingResponses | undefined;
    let hasRecords = false;
    const settle = () => pending && this.#deadlines.settle(pending);
    this.#machine?.submit({
      decide: () => {
        try {
          const { records, whenCommitted, producer } = decide(this.#moment());
          const encoded = records.map((record) => this.#writer.encode(record, producer));
          const callers = whenCommitted.filter((effect) => effect.type === 'response').map(({ caller }) => caller);
          if (callers.length > 0)
            pending = this.#deadlines.add(
              callers,
              encoded.reduce((sum, record) => sum + bytesOf(record), 0),
            );
          hasRecords = records.length > 0;
          return { records: encoded, whenCommitted };
        } catch (error) {
          this.#environment.logger.error(
            'an operation of a coordinator failed with an internal error, and wrote no records',
            { stack: (error as Error).stack },
          );
          failed(error);
          return { records: [], whenCommitted: [] };
        }
      },
      committed: (effects) => {
        const unproven: ResponseEffect<Reply>[] = [];
        for (const effect of effects) {
          if (effect.type === 'response' && !hasRecords && this.#needsProof(effect)) unproven.push(effect);
          else this.#perform(effect);
        }
        if (unproven.length > 0) this.#prove(unproven, settle);
        else settle();
      },
      abandoned: (why) => {
        settle();
        if (why === 'rejected') rejected(); // In the other cases, `close` fails all pending requests.
      },
    });
  }

  #needsProof({ proven, provenWithinMs }: ResponseEffect<Reply>): boolean {
    return proven || (provenWithinMs !== undefined && this.#environment.clock.now() - this.#provenAt >= provenWithinMs);
  }

  #prove(effects: readonly ResponseEffect<Reply>[], settle: () => void): void {
    const began = this.#environment.clock.now();
    this.#log.confirm((leads) => {
      if (leads) this.#provenAt = Math.max(this.#provenAt, began);
      settle();
      for (const { caller, reply } of effects) this.#respond(caller, leads ? reply : Errors.NOT_COORDINATOR);
    });
  }

  #perform(effect: CoordinatorEffect<Reply>): void {
    if (effect.type === 'report') {
      this.#environment.logger[effect.level](effect.message, effect.fields);
    } else if (effect.type === 'work') {
      effect.begin();
    } else {
      this.#respond(effect.caller, effect.reply);
    }
  }

  #respond(caller: Caller, reply: Reply | ErrorCode): void {
    const respond = this.#callers.get(caller);
    this.#callers.delete(caller);
    respond?.(reply);
  }

  #fail(message: string, error: unknown): void {
    this.#end('unusable', Errors.COORDINATOR_NOT_AVAILABLE);
    this.#events.failed(`${message}: ${errorFields(error).message}`);
  }

  #end(state: 'unusable' | 'closed', error: ErrorCode): void {
    const wasLoading = this.#state === 'loading';
    this.#state = state;
    if (wasLoading) this.#loadEnded();
    this.#loader.cancel();
    this.#deadlines.close();
    this.#machine?.close();
    this.#machine = undefined;
    for (const caller of [...this.#callers.keys()]) this.#respond(caller, error);
    this.#pendingCalls.release();
  }
}
