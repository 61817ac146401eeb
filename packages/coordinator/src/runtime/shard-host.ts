import {
  type Clock,
  type ErrorCode,
  Errors,
  type Instant,
  type Logger,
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
import { EarlyCalls } from './early-calls.ts';
import { type PendingResponses, ResponseDeadlines } from './response-deadlines.ts';
import { type RecordFormat, ShardLoader } from './shard-loader.ts';
import type { ShardLog } from './shard-log.ts';
import { ShardWriter } from './shard-writer.ts';

/** What all shards of an internal topic have in common. */
export interface ShardEnvironment<Entry> {
  readonly format: RecordFormat<Entry>;
  readonly compression: Compression;
  /** For loading. */
  readonly bytesPerRead: number;
  /** A response that waits this long for the replicas becomes COORDINATOR_NOT_AVAILABLE: the outcome is unknown. */
  readonly commitTimeoutMs: number;
  /** See `Moment`. */
  readonly ageing: () => Timestamp;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
}

type AnswerEffect<Reply> = Extract<CoordinatorEffect<Reply>, { readonly type: 'answer' }>;
type Answer<Reply> = (reply: Reply | ErrorCode) => void;

/** Until a tick is tried again whose records the log did not take. */
const RETRY_MS = 100;

/**
 * One shard in one leadership of its partition. Loads what former leaders wrote, serves once all of it is committed, and ends
 * with the leadership: then memory is thrown away, and the next leader begins with the log.
 */
export class ShardHost<Input, Entry, Reply extends object> {
  readonly #shard: CoordinatorShard<Input, Entry, Reply>;
  readonly #log: ShardLog;
  readonly #environment: ShardEnvironment<Entry>;
  readonly #writer: ShardWriter<Entry>;
  readonly #loader: ShardLoader<Entry>;
  readonly #early: EarlyCalls;
  #machine: ReplicatedMachineHost<ReturnType<ShardWriter<Entry>['encode']>, CoordinatorEffect<Reply>> | undefined;
  #loadEnded: () => void = () => {};
  /** Those that came while older records were still read. */
  readonly #laterMarkers: ShardMarker[] = [];
  #state: 'loading' | 'loaded' | 'serving' | 'unusable' | 'closed' = 'loading';
  readonly #callers = new Map<Caller, Answer<Reply>>();
  #lastCaller = 0;
  readonly #deadlines: ResponseDeadlines;
  #loadedAt = 0 as Instant;
  /** When the latest successful proof of leadership began. */
  #provenAt = Number.NEGATIVE_INFINITY;

  /** When the shard wants another tick whatever its deadline says, or none before. */
  #tickAgainAt: Instant | undefined;
  #noTickBefore = 0 as Instant;

  constructor(shard: CoordinatorShard<Input, Entry, Reply>, log: ShardLog, environment: ShardEnvironment<Entry>) {
    this.#shard = shard;
    this.#log = log;
    this.#environment = environment;
    this.#early = new EarlyCalls(environment);
    this.#deadlines = new ResponseDeadlines(environment, (caller) =>
      this.#answer(caller, Errors.COORDINATOR_NOT_AVAILABLE),
    );
    const replay = shard.replay.bind(shard);
    this.#writer = new ShardWriter({ ...environment, log, replay });
    this.#loader = new ShardLoader({ ...environment, log, replay, done: (error) => this.#loaded(error) });
  }

  /** `ended`: the state is whole, or will never be. */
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

  /** To look at, while it serves. */
  get shard(): CoordinatorShard<Input, Entry, Reply> | undefined {
    return this.isServing ? this.#shard : undefined;
  }

  /**
   * `answer` comes once. With an error nothing was decided, but for two: after COORDINATOR_NOT_AVAILABLE and NOT_COORDINATOR
   * what was asked for may yet count, so asking again has to give the same result.
   */
  submit(input: (caller: Caller) => Input, answer: Answer<Reply>): void {
    const machine = this.#machine;
    if (machine === undefined) {
      const isEarly = this.#state === 'loading' || this.#state === 'loaded';
      const serve = () => (this.#machine === undefined ? answer(this.#excuse()) : this.submit(input, answer));
      return isEarly ? this.#early.add(serve) : serve();
    }
    const caller = ++this.#lastCaller as Caller;
    this.#callers.set(caller, answer);
    this.#decide(
      (at) => this.#shard.decide(input(caller), at),
      () => this.#answer(caller, this.#writer.refusal),
      () => this.#answer(caller, Errors.UNKNOWN_SERVER_ERROR),
    );
  }

  /** Everything below is committed. */
  committed(highWatermark: Offset): void {
    if (this.#state === 'loaded') this.#serve();
    else this.#machine?.committed(highWatermark);
  }

  /** A marker was appended to the partition by another way than a decision. */
  transactionEnded(marker: ShardMarker): void {
    if (this.#state === 'loading') this.#laterMarkers.push(marker);
    else this.#shard.replay({ type: 'marker', ...marker });
  }

  imageChanged(delta: ImageDelta): void {
    if (this.#state === 'closed') return;
    this.#shard.imageChanged(delta);
    if (this.#machine !== undefined) this.#tick();
  }

  /** The leadership is over. */
  close(): void {
    if (this.#state !== 'closed') this.#end('closed', Errors.NOT_COORDINATOR);
  }

  #excuse(): ErrorCode {
    if (this.#state === 'closed') return Errors.NOT_COORDINATOR;
    // After COORDINATOR_LOAD_IN_PROGRESS clients retry at the same broker.
    return this.#state === 'unusable' || this.isStalled
      ? Errors.COORDINATOR_NOT_AVAILABLE
      : Errors.COORDINATOR_LOAD_IN_PROGRESS;
  }

  #loaded(error?: unknown): void {
    if (this.#state === 'closed') return;
    if (error !== undefined) return this.#giveUp('a coordinator cannot load its state, and answers nothing', error);
    this.#state = 'loaded';
    this.#loadedAt = this.#environment.clock.now();
    for (const marker of this.#laterMarkers.splice(0)) this.transactionEnded(marker);
    this.#loadEnded();
    this.#serve();
  }

  /** Not before all that was loaded is committed: the next leader may lack the rest. */
  #serve(): void {
    const { highWatermark, epochStart } = this.#log;
    if (highWatermark < epochStart) return;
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
      deposed: () => this.close(),
    });
    this.#tick();
    this.#early.letGo();
  }

  #moment(): Moment {
    const { clock, ageing } = this.#environment;
    return { now: clock.now(), wall: clock.wall(), ageing: ageing() };
  }

  #nextDeadline(): Instant | undefined {
    const deadline = this.#tickAgainAt ?? this.#shard.nextDeadline();
    return deadline === undefined ? undefined : (Math.max(deadline, this.#noTickBefore) as Instant);
  }

  /** As long as there is something to write. Others get their turn in between. */
  #tick(): void {
    this.#tickAgainAt = undefined;
    this.#decide(
      (at) => {
        const decision = this.#shard.tick(at);
        if (decision.records.length > 0) this.#tickAgainAt = at.now;
        return decision;
      },
      () => {
        this.#noTickBefore = (this.#environment.clock.now() + RETRY_MS) as Instant;
      },
      (error) => this.#giveUp('a coordinator failed, and answers nothing until another broker leads', error),
    );
  }

  #decide(
    decide: (at: Moment) => CoordinatorDecision<Entry, Reply>,
    refused: () => void,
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
          const callers = whenCommitted.flatMap((effect) => (effect.type === 'answer' ? effect.caller : []));
          if (callers.length > 0) pending = this.#deadlines.add(callers);
          hasRecords = records.length > 0;
          return { records: encoded, whenCommitted };
        } catch (error) {
          this.#environment.logger.error('internal error in a coordinator', { stack: (error as Error).stack });
          failed(error);
          return { records: [], whenCommitted: [] };
        }
      },
      committed: (effects) => {
        const unproven: AnswerEffect<Reply>[] = [];
        for (const effect of effects) {
          if (effect.type === 'answer' && !hasRecords && this.#needsProof(effect)) unproven.push(effect);
          else this.#perform(effect);
        }
        if (unproven.length > 0) this.#prove(unproven, settle);
        else settle();
      },
      abandoned: (why) => {
        settle();
        if (why === 'refused') refused(); // otherwise the host closes, and tells all that wait
      },
    });
  }

  #needsProof({ proven, provenWithinMs }: AnswerEffect<Reply>): boolean {
    return proven || (provenWithinMs !== undefined && this.#environment.clock.now() - this.#provenAt >= provenWithinMs);
  }

  #prove(effects: readonly AnswerEffect<Reply>[], settle: () => void): void {
    const began = this.#environment.clock.now();
    this.#log.confirm((leads) => {
      if (leads) this.#provenAt = Math.max(this.#provenAt, began);
      settle();
      for (const { caller, reply } of effects) this.#answer(caller, leads ? reply : Errors.NOT_COORDINATOR);
    });
  }

  #perform(effect: CoordinatorEffect<Reply>): void {
    if (effect.type === 'report') {
      this.#environment.logger[effect.level](effect.message, effect.fields);
    } else if (effect.type === 'work') {
      effect.begin();
    } else {
      this.#answer(effect.caller, effect.reply);
    }
  }

  #answer(caller: Caller, reply: Reply | ErrorCode): void {
    const answer = this.#callers.get(caller);
    this.#callers.delete(caller);
    answer?.(reply);
  }

  #giveUp(message: string, error: unknown): void {
    const reason = error instanceof Error ? error.message : JSON.stringify(error);
    this.#environment.logger.error(message, { reason });
    this.#end('unusable', Errors.COORDINATOR_NOT_AVAILABLE);
  }

  #end(state: 'unusable' | 'closed', error: ErrorCode): void {
    const wasLoading = this.#state === 'loading';
    this.#state = state;
    if (wasLoading) this.#loadEnded();
    this.#loader.cancel();
    this.#deadlines.close();
    this.#machine?.close();
    this.#machine = undefined;
    for (const caller of [...this.#callers.keys()]) this.#answer(caller, error);
    this.#early.letGo();
  }
}
