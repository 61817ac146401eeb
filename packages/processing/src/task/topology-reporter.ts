import { getOrCreate } from '@moldau/core';
import type { LateRecord, TaskStatus, TopologyEvents } from '../run-contract.ts';
import { RunReporter } from '../runtime/run-reporter.ts';
import type { Step } from '../topology/step.ts';

type StepCounts = Record<'records' | 'late' | 'deadLetters', number>;

/** Reports to the listeners of a topology and to the client's logger. */
export class TopologyReporter extends RunReporter<TopologyEvents> {
  protected override readonly subject = 'topology';
  readonly #steps = new Map<Step, StepCounts>();

  countsOf(step: Step): StepCounts {
    return getOrCreate(this.#steps, step, () => ({ records: 0, late: 0, deadLetters: 0 }));
  }

  task(status: TaskStatus): void {
    const { task, phase, waitingFor, restore } = status;
    const details = phase === 'waiting' ? { waitingFor } : phase === 'restoring' && restore;
    this.log('info', { task, ...details }, `a task is ${phase}`);
    this.emit('task', status);
  }

  late(late: LateRecord, topic: string): void {
    if (this.counts.late++ === 0) this.log('warn', { step: late.step, topic }, 'records are late');
    this.emit('late', late);
  }
}
