// What a topology or a scheduler reports through runtime/status-reporter.ts.
import { distinctBy, maxOf, minOf, partitionName, type ReportedTopic } from '@moldau/core';
import type { TaskStatus } from '../run-contract.ts';
import type { StatusSettings } from '../runtime/status-options.ts';
import { type ProcessDetails, stateAfterWait, type TaskSnapshot } from '../runtime/status-reporter.ts';
import type { Store } from '../state/store.ts';
import type { Task } from '../task/task.ts';
import type { TopologyReporter } from '../task/topology-reporter.ts';
import { END_OF_TIME, NO_TIME } from '../topology/item.ts';
import type { Plan } from '../topology/plan.ts';
import type { Step } from '../topology/step.ts';
import type { Assignment } from './assignment.ts';

const SCHEDULER_REQUESTS = ['run'];
/** An idle topology keeps sending its progress through repartition topics, so only a longer wait there counts as lag. */
const REPARTITION_WAIT_MS = 10_000;

export function taskSnapshots(assignment: Assignment, settings: StatusSettings): TaskSnapshot[] {
  const running = new Map(assignment.running.map((task) => [task.partition, task]));
  return assignment.status.map((status) => {
    const { task, watermark, heldBy } = status;
    const own = running.get(task);
    return { task: String(task), watermark, heldBy, ...(own ? ofRunning(own, settings) : ofStarting(status)) };
  });
}

function ofStarting({ task, phase, waitingFor, restore }: TaskStatus): Omit<TaskSnapshot, 'task'> {
  const progress = restore === undefined ? '' : `, and has read ${restore.restored} of ${restore.total} offsets`;
  const cause =
    phase === 'waiting'
      ? { code: 'WAITING', message: `task ${task} waits for ${waitingFor.map(partitionName).join(', ')}` }
      : { code: 'RESTORING', message: `task ${task} is restoring its state${progress}` };
  return { state: 'restoring', cause };
}

function ofRunning(task: Task, settings: StatusSettings): Omit<TaskSnapshot, 'task'> {
  const { ports, layout } = task.environment;
  const inputs = [...task.inputs.values()];
  const waits = inputs.map((input) => input.waitedMs(ports.clock, task.startedAt));
  const lag = inputs
    .filter(({ topic }, index) => !layout.plan.isInternal(topic) || waits[index]! >= REPARTITION_WAIT_MS)
    .reduce((sum, input) => sum + (input.lag ?? input.backlogEnd - input.offset), 0);
  const overdueMs = ports.clock.wall() - (jobsOf(task)?.firstTimer()?.at ?? Number.POSITIVE_INFINITY);
  const message = `a job of task ${task.partition} has been due for ${Math.floor(overdueMs / 1000)} s`;
  if (overdueMs >= settings.behindMs) return { lag, state: 'behind', cause: { code: 'JOB_OVERDUE', message } };
  const longest = maxOf([0, ...waits]);
  const starting = longest < settings.behindMs ? inputs.find(({ watch }) => !watch.hasBegun) : undefined;
  const { name = '' } = starting ?? inputs[waits.indexOf(longest)] ?? {};
  return { lag, ...stateAfterWait(longest, name, settings, starting === undefined) };
}

export function topologyDetails(
  plan: Plan,
  reporter: TopologyReporter,
  deadLetterTopic: string | undefined,
  tasks: readonly Task[],
): ProcessDetails {
  const watermarks = tasks.map((task) => task.watermarks);
  const steps = plan.steps.map((step) => {
    const watermark = minOf([END_OF_TIME, ...watermarks.map((each) => each.get(step) ?? END_OF_TIME)]);
    return {
      label: step.label,
      kind: step.kind,
      parents: (step.kind === 'receive' ? [step.send] : step.parents).map((parent) => plan.steps.indexOf(parent)),
      topic: topicOf(step),
      watermark: watermark === NO_TIME || watermark === END_OF_TIME ? undefined : watermark,
      ...reporter.countsOf(step),
    };
  });
  const topics: ReportedTopic[] = [
    ...plan.steps.flatMap((step): ReportedTopic | [] => {
      const topic = topicOf(step);
      if (topic === undefined) return [];
      if (plan.isInternal(topic)) return { topic, role: 'internal' };
      if (step.kind === 'sink') return { topic, role: 'output' };
      return { topic, role: 'input', multipleOf: tasks[0]?.environment.layout.multipleOf(topic) };
    }),
    { topic: plan.tasksTopic, role: 'internal' },
    ...(plan.hasLateRecords ? [{ topic: plan.lateTopic, role: 'late' } as const] : []),
    ...(deadLetterTopic === undefined ? [] : [{ topic: deadLetterTopic, role: 'dead-letters' } as const]),
  ];
  const details = { steps, topics: distinctBy(topics, ({ topic, role }) => `${role} ${topic}`) };
  if (!isScheduler(plan)) return { ...details, kind: 'topology', requests: [] };
  const stores = tasks.map((task) => jobsOf(task)!);
  const times = stores.flatMap((store) => store.firstTimer()?.at ?? []);
  const count = stores.reduce((sum, store) => sum + store.countTimers(), 0);
  const jobs = { count, firstTimer: times.length > 0 ? minOf(times) : undefined };
  return { ...details, kind: 'scheduler', requests: SCHEDULER_REQUESTS, jobs };
}

function topicOf(step: Step): string | undefined {
  if (step.kind === 'stateful') return step.changelog;
  return step.kind === 'sink' ? step.topic : 'topic' in step ? step.topic.name : undefined;
}

function isScheduler({ name, created }: Plan): boolean {
  return created.some((topic) => topic.name === `${name}.requests`);
}

/** Each waiting job has a timer in this store. */
function jobsOf({ environment, state }: Task): Store | undefined {
  const { plan } = environment.layout;
  return isScheduler(plan) ? state.store(plan.stepsOf('stateful')[0]!.changelog) : undefined;
}
