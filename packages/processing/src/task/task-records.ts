// The two records that a task keeps in its partition of `APPLICATION.tasks`, as JSON.
import type { MoldauError } from '@moldau/client';
import { usageError } from '@moldau/client/internal';
import type { Shape } from '../operators/operator.ts';
import { SOURCE_POSITION_KEY } from '../runtime/internal-topics.ts';
import { type Binary, toBinary, toBuffer } from '../state/binary.ts';
import type { LocalState } from '../state/local-state.ts';
import type { Store } from '../state/store.ts';
import type { StatefulStep } from '../topology/step.ts';
import type { Layout } from './layout.ts';

const FORMAT = 1;

/** What a task has committed for an input, a repartition topic or a changelog. */
export interface TopicProgress {
  /** For an input, the next offset to read. A changelog has at least this many offsets. */
  readonly offset: number;
  /** What the stage of this topic knows about event time. */
  readonly times: readonly number[];
  /** Whether the last version of the topology lacked this input. If its offset is lost by now, it counts as new. */
  readonly isUnread?: boolean;
}

/** The ids that show whether a topic was created again. */
export interface TopicIds {
  readonly cluster: string;
  readonly topics: readonly (readonly [name: string, id: string])[];
}

/** Users choose the names, so they are kept in pairs and never become the keys of an object. */
export interface TaskRecords {
  readonly topology: TopicIds & { readonly format: number; readonly steps: readonly (readonly [string, Shape])[] };
  readonly progress: readonly (readonly [topic: string, TopicProgress])[];
}

export function readRecord<Key extends keyof TaskRecords>(store: Store, key: Key): TaskRecords[Key] | undefined {
  const entry = store.get(key as Binary);
  return entry && JSON.parse(String(toBuffer(entry.value)));
}

export function writeRecord<Key extends keyof TaskRecords>(store: Store, key: Key, record: TaskRecords[Key]): void {
  store.set(key as Binary, { value: toBinary(JSON.stringify(record)), timerAt: undefined });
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
 * read, because another version may. Throws INVALID_CONFIG if it cannot continue.
 */
export function continuation(
  layout: Layout,
  state: LocalState,
  ids: TopicIds,
  dropSteps: readonly string[],
): { readonly topology: TaskRecords['topology']; readonly progress: Map<string, TopicProgress> } {
  const { plan, shapes } = layout;
  const stored = readRecord(state.store(plan.tasksTopic), 'topology');
  if (state.store(plan.tasksTopic).get(SOURCE_POSITION_KEY as Binary)) throw belongsToSource(plan.tasksTopic);
  const added = addedSteps(layout, stored, dropSteps);
  for (const { label, changelog } of added)
    if (state.store(changelog).entries().some(Boolean))
      throw needsReset(`${label} is new, but ${changelog} has the state of an earlier step`, 'rename the step, or ');
  const used = [...plan.changelogs, ...plan.sources.map(({ topic }) => topic.name)];
  const isKept = ([topic]: readonly [string, unknown]) => !plan.isInternal(topic) || used.includes(topic);
  const progress = new Map(readRecord(state.store(plan.tasksTopic), 'progress')?.filter(isKept));
  for (const [topic, known] of progress) if (!used.includes(topic)) progress.set(topic, { ...known, isUnread: true });
  // A mirror gives topics new ids, and keeps their offsets.
  const topics = new Map(stored?.cluster === ids.cluster ? stored.topics : []);
  for (const [topic, id] of ids.topics) {
    const isReplaced = (topics.get(topic) ?? id) !== id;
    if (isReplaced && !progress.get(topic)?.isUnread)
      throw needsReset(`${topic} was deleted after '${plan.name}' had used it`);
    if (isReplaced) progress.delete(topic);
    topics.set(topic, id);
  }
  // A new table join needs all rows, so it reads its topic again.
  for (const { topic } of plan.stepsOf('table')) {
    const joins = plan.stepsOf('stateful').filter(({ operator }) => operator.shape.table === topic.name);
    const fresh = joins.filter((join) => added.includes(join));
    if (fresh.length === joins.length) progress.delete(topic.name);
    else if (fresh.length > 0)
      throw needsReset(
        `${fresh[0]!.label} is new, and would lack the earlier rows`,
        `rename the other joins with ${topic.name}, or `,
      );
  }
  return { topology: { format: FORMAT, steps: [...shapes], ...ids, topics: [...topics].filter(isKept) }, progress };
}

/** Throws INVALID_CONFIG for a step that is changed or missing. */
function addedSteps(
  { plan, shapes }: Layout,
  stored: TaskRecords['topology'] | undefined,
  dropSteps: readonly string[],
): StatefulStep[] {
  if (stored !== undefined && stored.format !== FORMAT)
    throw usageError('INVALID_CONFIG', `${plan.tasksTopic} has the unknown format ${stored.format}`, 'upgrade Moldau');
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
