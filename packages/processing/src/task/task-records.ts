// The two records that a task keeps in its partition of `APPLICATION.tasks`, as JSON.
import type { MoldauError, TopicPartition } from '@moldau/client';
import { usageError } from '@moldau/client/internal';
import type { Shape } from '../operators/operator.ts';
import { SOURCE_POSITION_KEY } from '../runtime/internal-topics.ts';
import { type Binary, toBinary, toBuffer } from '../state/binary.ts';
import type { LocalState } from '../state/local-state.ts';
import type { Store } from '../state/store.ts';
import type { Plan } from '../topology/plan.ts';
import type { StatefulStep } from '../topology/step.ts';
import type { Environment } from './environment.ts';
import { type KeyTasks, type Layout, LayoutChange } from './layout.ts';

/** The second format has several offsets in one partition. A task keeps it, and only a topology that needs it gets it. */
const FORMATS = { oneOffset: 1, severalOffsets: 2 } as const;

/** What a task has committed for an input, a repartition topic or a changelog. */
export interface TopicProgress {
  /** For an input, the next offset to read. A changelog has at least this many offsets. */
  readonly offset: number;
  /** What the stage of this topic knows about event time. */
  readonly times: readonly number[];
  /** Whether the last version of the topology lacked this input. If its offset is lost by now, it counts as new. */
  readonly isUnread?: boolean;
  /** For an ordered repartition, the next offset of each sender. `offset` is the lowest. */
  readonly senders?: readonly number[];
  /** For an ordered repartition, the offsets that the senders have reported for each partition of their topics. */
  readonly upstream?: readonly (readonly [topic: string, offsets: readonly number[]])[];
  /** For a table, the deletion mark (core/src/log-position.ts). Earlier releases do not store it. */
  readonly compactedTo?: number | undefined;
  /** For a table with several positions, that of each join. A new join has no offset. */
  readonly joins?: readonly { readonly name: string; readonly offset?: number; readonly times: readonly number[] }[];
}

/** The ids that show whether a topic was created again. */
export interface TopicIds {
  readonly cluster: string;
  readonly topics: readonly (readonly [name: string, id: string])[];
}

/** Users choose the names, so they are kept in pairs and never become the keys of an object. */
export interface TaskRecords {
  readonly topology: TopicIds & {
    readonly format: number;
    readonly steps: readonly (readonly [string, Shape])[];
    /** Earlier releases store neither of these. */
    readonly tasks?: number;
    readonly narrowInputs?: Layout['narrowInputs'];
  };
  readonly progress: readonly (readonly [key: string, TopicProgress])[];
}

export interface Continuation {
  readonly topology: TaskRecords['topology'];
  readonly progress: Map<string, TopicProgress>;
  /** The topics that an earlier version has read. */
  readonly readTopics: ReadonlySet<string>;
}

/** The key of a partition in a task's progress. That of the task's own number is the name of its topic. */
export function progressKey({ topic, partition }: TopicPartition, task: number): string {
  return partition === task ? topic : `${topic}:${partition}`;
}

function topicOf(progressKey: string): string {
  return progressKey.split(':', 1)[0]!;
}

export function readRecord<Key extends keyof TaskRecords>(store: Store, key: Key): TaskRecords[Key] | undefined {
  const entry = store.get(key as Binary);
  return entry && JSON.parse(String(toBuffer(entry.value)));
}

export function writeRecord<Key extends keyof TaskRecords>(store: Store, key: Key, record: TaskRecords[Key]): void {
  store.set(key as Binary, { value: toBinary(JSON.stringify(record)), timerAt: undefined });
}

/** The records of a task that has processed nothing, but whose keys are already divided. */
export function emptyRecords(tasks: number, narrowInputs: Layout['narrowInputs']): TaskRecords {
  const topology = { format: FORMATS.oneOffset, steps: [], cluster: '', topics: [], tasks, narrowInputs };
  return { topology, progress: [] };
}

export function needsReset(what: string, alternative = ''): MoldauError {
  const hint = `${alternative}stop all processes of the topology and call its reset(client), which discards all its state, offsets and scheduled jobs`;
  return usageError('INVALID_CONFIG', what, hint);
}

export function belongsToSource(tasksTopic: string): MoldauError {
  return usageError('INVALID_CONFIG', `${tasksTopic} belongs to a source`, 'give the topology its own name');
}

/**
 * Returns the records with which this topology continues from the restored state. They keep the inputs that it does not
 * read, because another version may. Throws INVALID_CONFIG if it cannot continue, and a LayoutChange if it needs another layout.
 */
export function continuation(
  { layout, ports }: Pick<Environment, 'layout' | 'ports'>,
  state: LocalState,
  ids: TopicIds,
  dropSteps: readonly string[],
): Continuation {
  const { plan, shapes, tasks, narrowInputs } = layout;
  const stored = readRecord(state.store(plan.tasksTopic), 'topology');
  if (state.store(plan.tasksTopic).get(SOURCE_POSITION_KEY as Binary)) throw belongsToSource(plan.tasksTopic);
  if (stored !== undefined && stored.format !== FORMATS.oneOffset && stored.format !== FORMATS.severalOffsets)
    throw usageError('INVALID_CONFIG', `${plan.tasksTopic} has the unknown format ${stored.format}`, 'upgrade Moldau');
  const keyTasks = keyTasksOf(plan, stored);
  checkTaskCount(layout, stored, keyTasks);
  if (String(layout.with(keyTasks).check().narrowInputs) !== String(narrowInputs)) throw new LayoutChange(keyTasks);
  const added = addedSteps(layout, stored, dropSteps);
  for (const { label, changelog } of added)
    if (state.store(changelog).entries().some(Boolean))
      throw needsReset(`${label} is new, but ${changelog} has the state of an earlier step`, 'rename the step, or ');
  const used = [...plan.changelogs, ...plan.sourceTopics];
  const isKept = ([key]: readonly [string, unknown]) => !plan.isInternal(key) || used.includes(key);
  const progress = new Map(readRecord(state.store(plan.tasksTopic), 'progress')?.filter(isKept));
  const forget = (topic: string) => {
    for (const key of keysOf(progress, topic)) progress.delete(key);
    readTopics.delete(topic);
  };
  for (const [key, known] of progress)
    if (!used.includes(topicOf(key))) progress.set(key, { ...known, isUnread: true });
  const readTopics = new Set(stored?.topics.map(([topic]) => topic));
  // A mirror gives topics new ids, and keeps their offsets.
  const topics = new Map(stored?.cluster === ids.cluster ? stored.topics : []);
  for (const [topic, id] of ids.topics) {
    const isReplaced = (topics.get(topic) ?? id) !== id;
    if (isReplaced && !progress.get(topic)?.isUnread)
      throw needsReset(`${topic} was deleted after '${plan.name}' had used it`);
    if (isReplaced) forget(topic);
    topics.set(topic, id);
  }
  reloadTables({ layout, ports }, added, progress);
  const format = Math.max(stored?.format ?? 0, layout.hasSeveralOffsets ? FORMATS.severalOffsets : FORMATS.oneOffset);
  const narrow = new Map([...(stored?.narrowInputs ?? []), ...narrowInputs]);
  const topology = {
    format,
    steps: [...shapes],
    ...ids,
    topics: [...topics].filter(isKept),
    tasks,
    narrowInputs: [...narrow],
  };
  return { topology, progress, readTopics };
}

function keysOf(progress: ReadonlyMap<string, TopicProgress>, topic: string): string[] {
  return [...progress.keys()].filter((key) => topicOf(key) === topic);
}

/** A new table join needs all rows, so it reads its topic again. */
function reloadTables(
  { layout, ports }: Pick<Environment, 'layout' | 'ports'>,
  added: readonly StatefulStep[],
  progress: Map<string, TopicProgress>,
): void {
  const { plan } = layout;
  for (const table of plan.stepsOf('table')) {
    const [topic, joins] = [table.topic.name, plan.joinsOf(table)];
    const fresh = joins.filter((join) => added.includes(join));
    if (fresh.length === 0) continue;
    if (fresh.length < joins.length)
      throw needsReset(
        `${fresh[0]!.label} is new, and would lack the earlier rows`,
        `rename the other joins with ${topic}, or `,
      );
    if (layout.hasGrown(topic) && progress.size > 0)
      ports.warn?.(
        `${fresh[0]!.label} loads ${topic}, which has gained partitions; a row that was deleted afterward returns if compaction has removed its tombstone`,
      );
    for (const key of keysOf(progress, topic)) {
      const known = progress.get(key)!;
      progress.set(key, {
        ...known,
        joins: [...fresh.map(({ name }) => ({ name, times: [] })), ...(known.joins ?? [])],
      });
    }
  }
}

/** The stored steps show among how many tasks the keys of their inputs are divided, even after those have grown. */
export function keyTasksOf(plan: Plan, stored: TaskRecords['topology'] | undefined): KeyTasks {
  const [keyTasks, shapes] = [new Map<string, number>(), new Map(stored?.steps)];
  for (const step of plan.stepsOf('stateful')) {
    const partitions = shapes.get(step.name)?.partitions;
    for (const { kind, topic } of partitions === undefined ? [] : plan.sourcesOf(step))
      if (kind !== 'receive' && stored!.topics.some(([name]) => name === topic.name))
        keyTasks.set(topic.name, Number(partitions));
  }
  return new Map([...keyTasks, ...(stored?.narrowInputs ?? [])]);
}

function checkTaskCount(
  { plan, tasks }: Layout,
  stored: TaskRecords['topology'] | undefined,
  keyTasks: KeyTasks,
): void {
  const inputs = stored?.topics.filter(([topic]) => !plan.isInternal(topic)) ?? [];
  const before = stored?.tasks ?? (inputs.length === 1 ? keyTasks.get(inputs[0]![0]) : undefined) ?? tasks;
  if (before !== tasks)
    throw needsReset(`${plan.tasksTopic} has grown from ${before} to ${tasks} partitions, which divides the state`);
}

/** Throws INVALID_CONFIG for a step that is changed or missing, and for a keyBy too many. */
function addedSteps(
  layout: Layout,
  stored: TaskRecords['topology'] | undefined,
  dropSteps: readonly string[],
): StatefulStep[] {
  const { plan, shapes } = layout;
  const former = new Map(stored?.steps);
  for (const [name, before] of former) {
    const [step, now] = [`the step '${name}' of '${plan.name}'`, shapes.get(name)];
    const drop = `pass dropSteps: ['${name}']`;
    if (now === undefined && dropSteps.includes(name)) continue;
    if (now === undefined)
      throw usageError(
        'INVALID_CONFIG',
        `${step} is missing from this topology`,
        `if a newer version has added it, run that one; to abandon its data, ${drop}`,
      );
    const changed = Object.keys(before).find((field) => before[field] !== now[field]);
    if (changed === undefined) continue;
    const what = `${step} has ${changed}=${now[changed]}, but its state was written with ${before[changed]}`;
    throw needsReset(what, `to start it empty, rename it and ${drop}; or `);
  }
  return plan.stepsOf('stateful').filter(({ name }) => !former.has(name));
}
