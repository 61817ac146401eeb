import { Cluster, type ConsumerRecord, type Job, NonRetriableError, type Queue } from '@moldau/client';
import { MoldauError, type Ports, sleep } from '@moldau/core';
import { valueText } from '../../history/committed-records.ts';
import { WorkerStarts } from '../../history/worker-starts.ts';
import type { QueueWorkerOptions } from './queue-worker.ts';

/** The longest time for which one `Queue` is used. */
const LIFETIME_MS = 12_000;
const JOBS_MAX = 8;
const POLL_MS = 20;
const RATE_LIMIT = { max: 5, durationMs: 400 };

/**
 * A worker that runs the SDK's queue, by hand or with `run`. Its jobs succeed, fail, outlast their locks and hang at
 * random. Now and then it closes its queue, with or without time to finish, and opens another. Some queues
 * have a rate limit, and some are paused for a while.
 */
export class SdkQueueWorker {
  /** While it is true, no job hangs, and every queue has time to close. */
  isCareful = false;
  readonly #ports: Ports;
  readonly #options: Omit<QueueWorkerOptions, 'memberId'>;
  #isStopped = false;
  #ending = new AbortController();
  /** When the current queue was created, and so the earliest time at which a broker acquired a record for it. */
  #openedAt = 0;
  #starts = new WorkerStarts(undefined);

  constructor(ports: Ports, group: string, options: Omit<QueueWorkerOptions, 'memberId'>) {
    this.#ports = ports;
    this.#options = options;
    void this.#work(group);
  }

  set isStopped(isStopped: boolean) {
    this.#isStopped = isStopped;
    this.#ending.abort();
  }

  async #work(group: string): Promise<void> {
    const { world, topics, lockMs, history } = this.#options;
    const { random } = this.#ports;
    const client = new Cluster({ bootstrap: world.addresses }, this.#ports);
    while (!this.#isStopped) {
      const ending = new AbortController();
      this.#ending = ending;
      this.#openedAt = world.scheduler.now;
      const rateLimit = this.#happens(0.3) ? RATE_LIMIT : undefined;
      this.#starts = new WorkerStarts(rateLimit);
      const queue = client.queue({ group, topics, rateLimit, prefetch: random.integer(2) * 10, timeoutMs: 4 * lockMs });
      queue.on('completed', ({ record }) =>
        this.#check(() => history.confirmed(record, 'accept', 'a leader', world.scheduler.now)),
      );
      if (this.#happens(0.3)) void this.#pauseOnce(queue, this.#starts);
      const reading = (random.integer(2) === 0 ? this.#iterate(queue) : this.#run(queue)).catch(ignoreMissingTopic);
      const stopped = new Promise((resolve) => ending.signal.addEventListener('abort', resolve));
      await Promise.race([sleep(this.#ports, random.next() * LIFETIME_MS), reading, stopped]);
      await queue.close({ timeoutMs: this.#happens(0.3) ? 0 : 2 * lockMs });
      await reading;
    }
  }

  async #pauseOnce(queue: Queue, starts: WorkerStarts): Promise<void> {
    const { world, lockMs } = this.#options;
    await sleep(this.#ports, (this.#ports.random.next() * LIFETIME_MS) / 2);
    if (starts !== this.#starts) return;
    queue.pause();
    starts.isPaused = true;
    world.observed('worker paused');
    await sleep(this.#ports, this.#ports.random.next() * 2 * lockMs);
    starts.isPaused = false;
    queue.resume();
  }

  /** The SDK catches what a handler or a listener throws, so a violation ends the run from an event of its own. */
  #check(check: () => void): void {
    const { scheduler } = this.#options.world;
    try {
      check();
    } catch (violation) {
      scheduler.after(0, scheduler.world, 'a check of the SDK worker fails', () => {
        throw violation;
      });
    }
  }

  #run(queue: Queue): Promise<void> {
    const { history } = this.#options;
    const handle = async (record: ConsumerRecord) => {
      const outcome = await this.#process(record);
      if (outcome === 'release') throw new Error('the job has failed');
      history.sent(record, outcome);
      if (outcome === 'reject') throw new NonRetriableError('the job cannot succeed');
    };
    return queue.run({ concurrency: JOBS_MAX, backoff: { initialMs: 100, maxMs: 1000 }, discardFailed: true, handle });
  }

  async #iterate(queue: Queue): Promise<void> {
    let running = 0;
    for await (const job of queue) {
      running++;
      void this.#settle(job).then(() => running--);
      while (running >= JOBS_MAX) await sleep(this.#ports, POLL_MS);
    }
  }

  async #settle(job: Job): Promise<void> {
    const { history, world } = this.#options;
    const outcome = await this.#process(job.record);
    if (outcome === 'release') return void job.release({ delayMs: this.#ports.random.integer(500) });
    history.sent(job.record, outcome);
    const confirmed = () => history.confirmed(job.record, outcome, 'a leader', world.scheduler.now);
    (outcome === 'accept' ? job.ack() : job.reject()).then(confirmed, () => {});
  }

  async #process(record: ConsumerRecord): Promise<'accept' | 'release' | 'reject'> {
    const { history, lockMs, world } = this.#options;
    const { random, clock } = this.#ports;
    const { topic, partition, offset } = record;
    const delivery = { topic, partition, offset, value: valueText(record.value), requestedAt: this.#openedAt };
    // The SDK does not name the broker, so the history allows for a deposed leader, and does not check the lock.
    this.#check(() => {
      history.delivered({ ...delivery, broker: "the SDK's leader" }, () => false);
      if (this.#starts.started(clock.now())) world.observed('worker at its rate limit');
    });
    await sleep(this.#ports, this.#happens(0.02) ? random.next() * 5 * lockMs : random.integer(30));
    const draw = random.next();
    return draw < 0.08 ? 'release' : draw < 0.11 ? 'reject' : 'accept';
  }

  #happens(chance: number): boolean {
    return !this.isCareful && this.#ports.random.next() < chance;
  }
}

/** The other workloads may not have created their topics yet. Any other error fails the run. */
function ignoreMissingTopic(error: unknown): void {
  if (!(error instanceof MoldauError) || error.error !== 'UNKNOWN_TOPIC_OR_PARTITION') throw error;
}
