import { type AnyProducerRecord, bytes, nullable, type Topic } from '@moldau/client';
import { isPromise, partitionOfKey, RECORD_OBJECT_BYTES } from '@moldau/client/internal';
import { type Batch, NO_TIME, type Progress } from '../topology/item.ts';
import type { SendStep } from '../topology/step.ts';
import { progressRecord, type SenderPosition, timeHeaders } from './repartition-record.ts';
import type { ReportPace } from './report-pace.ts';
import { encode } from './sinks.ts';
import type { Round, StageHost } from './stage.ts';

type Offsets = SenderPosition['offsets'];

/** The first half of `keyBy`. It writes records and progress to a repartition topic, with the timestamps of the clock. */
export class SendStage {
  readonly step: SendStep;
  /** The memory that its records need in their receivers, in total. */
  sentBytes = 0;
  readonly #host: StageHost;
  readonly #topic: Topic;
  readonly #pace: ReportPace;
  /** Returns the offsets whose results have all reached this stage. Only an ordered repartition has it. */
  readonly #offsetsOf: (() => Offsets | undefined) | undefined;
  #progress: Progress | undefined;
  #idleUpTo: number | undefined;
  #offsets: Offsets = [];
  #reportedWatermark = Number.NaN;
  #hasUnreportedOffsets = false;
  #hasUnreportedTime = false;

  constructor(host: StageHost, step: SendStep, pace: ReportPace, offsetsOf: (() => Offsets | undefined) | undefined) {
    this.step = step;
    this.#host = host;
    this.#pace = pace;
    this.#topic = step.keepsBytes ? { ...step.topic, value: nullable(bytes) } : step.topic;
    this.#offsetsOf = offsetsOf;
  }

  /** Receivers may be waiting for the offsets, so the transaction that commits them reports them too. */
  get isReportDue(): boolean {
    return (this.#hasUnreportedOffsets || this.#hasUnreportedTime) && this.#pace.allowsReport;
  }

  async run({ items, ...progress }: Batch, { sendsProgress, reportIntervalMs = 0 }: Round): Promise<Batch> {
    const { output, partition: sender, environment } = this.#host;
    const { select, keepsBytes } = this.step;
    const bytesBefore = output.bytes;
    for (const item of items)
      try {
        const given = { topic: this.#topic, key: select(item), value: keepsBytes ? item.origin.value : item.value };
        const encoded = encode(this.#host, given, item.origin);
        const { key = null, value, headers = [] } = isPromise(encoded) ? await encoded : encoded;
        if (key === null) throw new TypeError('the new key is null');
        const partition = partitionOfKey(key, environment.layout.tasks);
        const times = timeHeaders(sender, item, this.#offsetsOf !== undefined);
        output.send({ topic: this.#topic.name, partition, key, value, headers: [...headers, ...times] });
        this.#reportedWatermark = Number.NaN;
      } catch (error) {
        output.fail(this.step, item.origin, error);
      }
    this.sentBytes += output.bytes - bytesBefore + items.length * RECORD_OBJECT_BYTES;
    // Behind another repartition, a report of idleness comes in only one of the rounds between two of this stage's.
    const staysIdle = items.length === 0 && progress.watermark >= (this.#progress?.watermark ?? NO_TIME);
    this.#idleUpTo = progress.idleUpTo ?? (staysIdle ? this.#idleUpTo : undefined);
    this.#progress = progress;
    const offsets = this.#offsetsOf?.() ?? this.#offsets;
    this.#hasUnreportedOffsets ||= offsets.some(([, , offset], index) => offset !== this.#offsets[index]?.[2]);
    this.#offsets = offsets;
    const hasNews = progress.watermark !== this.#reportedWatermark || this.#idleUpTo !== undefined;
    const { plan } = environment.layout;
    if (sendsProgress && ((hasNews && plan.hasTimers) || plan.hasWallClock || this.#pace.needsHeartbeat))
      this.#hasUnreportedTime = true;
    this.#pace.intervalMs = reportIntervalMs;
    if (this.#hasUnreportedTime && this.#pace.allowsReport) this.report();
    return { ...progress, items };
  }

  /** Sends the progress of the last round to every task. */
  report(): void {
    const { output, partition: sender, environment } = this.#host;
    const position = this.#offsetsOf && { offsets: this.#offsets, sentBytes: this.sentBytes };
    const record = progressRecord(sender, { ...this.#progress!, idleUpTo: this.#idleUpTo, position });
    for (let partition = 0; partition < environment.layout.tasks; partition++)
      output.send({ topic: this.#topic.name, partition, ...record } satisfies AnyProducerRecord);
    this.#reportedWatermark = this.#progress!.watermark;
    this.#idleUpTo = undefined;
    this.#hasUnreportedOffsets = this.#hasUnreportedTime = false;
    this.#pace.reported();
  }
}
