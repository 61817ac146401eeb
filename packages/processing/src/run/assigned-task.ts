// The life of a task in one process. Task N has partition N of each input and of `NAME.tasks`, which the group may assign
// at different times. `Assignment` keeps `owned` up to date, and `ProcessingLoop` processes and commits the running tasks.
//
//   Phase      The process owns    The task
//   waiting    some partitions     does nothing
//   restoring  all partitions      opens its state file and reads its changelogs to their end, with its inputs paused (SP3)
//   running    all partitions      processes its inputs and commits
//   closed     no partition        is forgotten once its state file is closed
//
//   From                Event                                                      To
//   closed              The group assigns some of its partitions.                  waiting
//   closed, waiting     The group assigns the rest.                                restoring
//   restoring           The restore ends. The consumer seeks and resumes.          running
//   restoring           The restore meets an outage, and tries again.              restoring
//   running             A commit is known to have failed. The task rewinds.        running
//   running             A commit's outcome is unknown, or a poll needs a seek.     restoring
//   restoring, running  The state is corrupt. The file is cleared.                 restoring
//   any but closed      Partitions are revoked. A running task commits first.      waiting or closed
//   any but closed      Partitions are lost. The task commits nothing more.        waiting or closed
//   any                 The run ends. A running task commits first, if it can.     closed
//
// A task stops in two steps, because a round may still be using its state. `stop` takes it out of `running` at once.
// `reconcile`, between two rounds, then lets it write a checkpoint and close its file. Only after that can a restore begin.
import { MoldauError, type TopicPartition } from '@moldau/client';
import { libraryConsumerOf } from '@moldau/client/internal';
import { partitionName } from '@moldau/core';
import type { RestoreProgress, TaskStatus } from '../run-contract.ts';
import { mayPass } from '../runtime/retry.ts';
import { CorruptStateError } from '../state/corrupt-state-error.ts';
import { LocalState } from '../state/local-state.ts';
import type { Task } from '../task/task.ts';
import { restoreTask, type TaskHost } from './restore-task.ts';

const PROGRESS_EVERY_MS = 1000;

/** From the start of a restore until the state file is closed. */
interface Incarnation {
  readonly lost: AbortController;
  /** Resolved between two rounds, when nothing uses the state. */
  readonly released: PromiseWithResolvers<void>;
  state?: LocalState;
  task?: Task;
  restore?: RestoreProgress;
}

/** A task number of which this process owns some partitions. The task runs while it owns all. */
export class AssignedTask {
  /** The topics whose partition the process owns. */
  readonly owned: Set<string> = new Set();
  /** Resolves when the state file is closed. It never rejects. */
  closed: Promise<void> = Promise.resolve();
  readonly #host: TaskHost;
  readonly #partition: number;
  readonly #partitions: readonly TopicPartition[];
  #current: Incarnation | undefined;
  #isCorrupt = false;
  #reported: { readonly phase: TaskStatus['phase']; readonly at: number } | undefined;

  constructor(host: TaskHost, partition: number) {
    const { layout } = host.environment;
    const own = { topic: layout.plan.tasksTopic, partition };
    this.#host = host;
    this.#partition = partition;
    this.#partitions = host.isDetached ? [own] : [...layout.partitionsOf(partition), own];
  }

  /** The task, while it may process and commit. */
  get running(): Task | undefined {
    return this.#current?.lost.signal.aborted ? undefined : this.#current?.task;
  }

  get phase(): TaskStatus['phase'] {
    if (this.owned.size === 0) return 'closed';
    if (this.running !== undefined) return 'running';
    return this.#partitions.every(({ topic }) => this.owned.has(topic)) ? 'restoring' : 'waiting';
  }

  get isGone(): boolean {
    return this.owned.size === 0 && this.#current === undefined;
  }

  get status(): TaskStatus {
    return {
      task: this.#partition,
      phase: this.phase,
      waitingFor: this.#partitions.filter(({ topic }) => !this.owned.has(topic)),
      restore: this.#current?.restore,
      stateBytes: this.#current?.state?.file.bytes ?? 0,
      ...(this.running?.status ?? { lag: undefined, watermark: undefined, heldBy: undefined }),
    };
  }

  /** Abandons the uncommitted work. The task commits nothing until it is restored again. */
  stop(): void {
    const what = `task ${this.#partition} has stopped in this process`;
    this.#current?.lost.abort(new MoldauError('UNKNOWN_MEMBER_ID', what, { isLocal: true }));
    this.#host.consumer.pause(this.#partitions);
  }

  /** Rebuilds corrupt state from the changelogs. Any other error ends the run. */
  failed(error: unknown): void {
    if (!(error instanceof CorruptStateError)) return this.#host.fail(error);
    this.#host.environment.ports.warn?.(`${error.message}; task ${this.#partition} restores its state again`);
    this.#isCorrupt = true;
    this.stop();
  }

  /** Closes a task that has stopped, or starts one. Called only between two rounds. */
  reconcile(): void {
    if (this.#current?.lost.signal.aborted) this.#current.released.resolve();
    if (this.#current === undefined && this.phase === 'restoring') {
      this.#current = { lost: new AbortController(), released: Promise.withResolvers() };
      this.closed = this.#live(this.#current)
        .catch((error) => this.failed(error))
        .finally(() => {
          this.#current = undefined;
        });
    }
    const [phase, at] = [this.phase, this.#host.environment.ports.clock.now()];
    if (phase === this.#reported?.phase && (phase !== 'restoring' || at < this.#reported.at + PROGRESS_EVERY_MS))
      return;
    this.#reported = { phase, at };
    this.#host.environment.reporter.task(this.status);
  }

  async #live(current: Incarnation): Promise<void> {
    const { signal } = current.lost;
    const file = await this.#host.directory.open(String(this.#partition));
    try {
      if (this.#isCorrupt) await file.clear();
      this.#isCorrupt = false;
      const state = new LocalState(file);
      current.state = state;
      const onProgress = (progress: RestoreProgress) => (current.restore = progress);
      try {
        const task = await restoreTask(this.#host, { partition: this.#partition, state, signal, onProgress });
        signal.throwIfAborted();
        this.#resume(task);
        current.task = task;
        await current.released.promise;
      } catch (error) {
        const isEnding = signal.aborted || this.#host.environment.ending.aborted;
        if (error instanceof CorruptStateError || !(isEnding || mayPass(error))) throw error;
      }
      await (this.#isCorrupt ? file.clear() : state.checkpoint());
    } finally {
      await file.close();
    }
  }

  /** The offsets come from the task's own record, because those of a group expire. */
  #resume({ inputs, state }: Task): void {
    const { consumer } = this.#host;
    for (const partition of this.#partitions) {
      const input = inputs.get(partitionName(partition));
      consumer.seek(partition, input?.readerPosition ?? { offset: state.position(partition) });
      libraryConsumerOf(consumer).takeLoss(partition); // It was found at another position.
    }
    consumer.resume(this.#partitions);
  }
}
