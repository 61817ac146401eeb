// The two records that a task keeps in its partition of `APPLICATION.tasks`, as JSON.
import type { MoldauError } from '@moldau/client';
import { usageError } from '@moldau/client/internal';
import type { Shape } from '../operators/operator.ts';
import { type Binary, toBinary, toBuffer } from '../state/binary.ts';
import type { LocalState } from '../state/local-state.ts';
import type { Store } from '../state/store.ts';
import type { Layout } from './layout.ts';

const FORMAT = 1;

/** What a task has committed for an input, a repartition topic or a changelog. */
export interface TopicProgress {
  /** For an input, the next offset to read. A changelog has at least this many offsets. */
  readonly offset: number;
  /** What the stage of this topic knows about event time. */
  readonly times: readonly number[];
}

/** The ids that show whether a topic was created again. */
export interface TopicIds {
  readonly cluster: string;
  readonly topics: readonly (readonly [name: string, id: string])[];
}

/** Users choose the names, so they are kept in pairs and never become the keys of an object. */
interface TaskRecords {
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

export function topologyRecord({ shapes }: Layout, ids: TopicIds): TaskRecords['topology'] {
  return { format: FORMAT, steps: [...shapes], ...ids };
}

export function needsReset(what: string, alternative = ''): MoldauError {
  const hint = `${alternative}stop all processes of the topology and call its reset(client), after which it processes its inputs again`;
  return usageError('INVALID_CONFIG', what, hint);
}

/** Throws INVALID_CONFIG unless this topology can continue from the restored state. */
export function checkTopology(layout: Layout, state: LocalState, ids: TopicIds, dropSteps: readonly string[]): void {
  const { plan, shapes } = layout;
  const stored = readRecord(state.store(plan.tasksTopic), 'topology');
  if (stored !== undefined && stored.format !== FORMAT)
    throw usageError('INVALID_CONFIG', `${plan.tasksTopic} has the unknown format ${stored.format}`, 'upgrade Moldau');
  const former = new Map(stored?.steps);
  for (const [name, before] of former) {
    const [step, now] = [`the step '${name}' of '${plan.name}'`, shapes.get(name)];
    const drop = `pass dropSteps: ['${name}']`;
    if (now === undefined && dropSteps.includes(name)) continue;
    if (now === undefined)
      throw usageError('INVALID_CONFIG', `${step} is missing from this topology`, `to abandon its data, ${drop}`);
    const changed = Object.keys(before).find((field) => before[field] !== now[field]);
    if (changed === undefined) continue;
    const what = `${step} has ${changed}=${now[changed]}, but its state was written with ${before[changed]}`;
    throw needsReset(what, `to start it empty, rename it and ${drop}; or `);
  }
  for (const { name, label, changelog } of plan.stepsOf('stateful'))
    if (!former.has(name) && state.store(changelog).entries().some(Boolean))
      throw needsReset(`${label} is new, but ${changelog} has the state of an earlier step`, 'rename the step, or ');
  // A mirror gives topics new ids, and keeps their offsets.
  const formerIds = new Map(stored?.cluster === ids.cluster ? stored.topics : []);
  for (const [topic, id] of ids.topics)
    if ((formerIds.get(topic) ?? id) !== id) throw needsReset(`${topic} was deleted after '${plan.name}' had used it`);
}
