import { NO_LEADER, type TopicId } from '@moldau/core';
import type { ClusterImage, PartitionChange } from '@moldau/metadata';
import type { ClusterEvent } from '../shapes/events.ts';
import type { TimeSlicer } from '../time-slicer.ts';
import { type Decision, withoutAborted } from './decision.ts';

/** A run of more partition changes than this is summarized by counts. */
const NAMED_MAX = 3;
/** Metadata records that are further apart in time than this are never merged into one event. */
const TOGETHER_MS = 1000;

type Change = Extract<Decision, { what: 'change' }>;

/**
 * Turns decisions (metadata records) into groups of related events. Input and output are newest first. Topics that the
 * user may not describe are neither named nor counted.
 */
export async function describeDecisions(
  slicer: Pick<TimeSlicer, 'each'>,
  newestFirst: readonly Decision[],
  image: Pick<ClusterImage, 'topics'>,
  mayDescribe: (topic: string) => boolean,
): Promise<ClusterEvent[][]> {
  const decisions = withoutAborted(newestFirst).reverse();
  const createdNames = new Map<TopicId, string>();
  await slicer.each(decisions, (each) => each.what === 'topic' && createdNames.set(each.topicId, each.name));
  const nameOf = (id: TopicId) => image.topics.get(id)?.name ?? createdNames.get(id);
  const isShown = (decision: Decision) => {
    if (decision.what === 'settings') return decision.of === 'broker' || mayDescribe(decision.name);
    if (!('topicId' in decision)) return true;
    const name = nameOf(decision.topicId);
    return name === undefined ? decision.what === 'deletion' : mayDescribe(name);
  };
  const runs: Decision[][] = [];
  await slicer.each(decisions, (decision) => {
    if (!isShown(decision)) return;
    const run = runs.at(-1);
    if (run !== undefined && continues(run[0]!, decision)) run.push(decision);
    else runs.push([decision]);
  });
  const groups: ClusterEvent[][] = [];
  for (const run of runs.reverse())
    if (run[0]!.what === 'change') groups.push((await describeChanges(slicer, run as Change[], nameOf)).reverse());
    else await slicer.each([run], () => groups.push(describeRun(run, nameOf)));
  return groups;
}

function continues(first: Decision, next: Decision): boolean {
  if (Math.abs(next.time - first.time) > TOGETHER_MS) return false;
  if (next.what === 'change') return first.what === 'change';
  if (next.what === 'partition') return ['topic', 'partition'].includes(first.what) && sameTopic(first, next);
  if (next.what !== 'settings') return false;
  if (first.what === 'topic') return next.of === 'topic' && next.name === first.name && next.time === first.time;
  return first.what === 'settings' && first.of === next.of && first.name === next.name && next.time === first.time;
}

function sameTopic(one: Decision, { topicId }: { readonly topicId: TopicId }): boolean {
  return 'topicId' in one && one.topicId === topicId;
}

function describeRun(run: readonly Decision[], nameOf: (id: TopicId) => string | undefined): ClusterEvent[] {
  const first = run[0]!;
  const { offset, time } = first;
  const topic = 'topicId' in first ? nameOf(first.topicId) : undefined;
  const ofTopic = (text: string): ClusterEvent[] => [{ offset, time, kind: 'topic', text, ...(topic && { topic }) }];
  switch (first.what) {
    case 'topic':
      return ofTopic(`topic ${topic} created`);
    case 'deletion':
      return ofTopic(topic === undefined ? 'a topic deleted' : `topic ${topic} deleted`);
    case 'partition':
      return ofTopic(`topic ${topic}: ${partitions(run.length)} added`);
    case 'settings': {
      const { of, name } = first;
      const text = `settings of ${name === '' ? 'all brokers' : `${of} ${name}`} changed`;
      const subject = of === 'topic' ? { topic: name } : name === '' ? {} : { broker: Number(name) };
      return [{ offset, time, kind: 'settings', text, ...subject }];
    }
    default:
      return describeNodeDecision(first);
  }
}

/** Returns the event for a broker or controller decision, and nothing for other decisions. */
export function describeNodeDecision(decision: Decision): ClusterEvent[] {
  const { offset, time } = decision;
  if (decision.what === 'broker') {
    const { broker, words: describeChange } = decision;
    return [{ offset, time, kind: 'broker', text: `broker ${broker} ${describeChange}`, broker }];
  }
  if (decision.what !== 'controller') return [];
  const text = `node ${decision.node} leads the quorum, epoch ${decision.epoch}`;
  return [{ offset, time, kind: 'controller', text, broker: decision.node }];
}

async function describeChanges(
  slicer: Pick<TimeSlicer, 'each'>,
  changes: readonly Change[],
  nameOf: (id: TopicId) => string | undefined,
): Promise<ClusterEvent[]> {
  const named = ({ offset, time, topicId, partition, change }: Change): ClusterEvent => {
    const topic = nameOf(topicId)!;
    return {
      offset,
      time,
      kind: kindOf(change),
      text: `${topic}-${partition}: ${describeChange(change)}`,
      topic,
      partition,
    };
  };
  if (changes.length <= NAMED_MAX) return changes.map(named);
  const alike = new Map<string, { readonly first: Change; last: Change; readonly places: Set<string> }>();
  await slicer.each(changes, (each) => {
    const text = summary(each.change);
    const its = alike.get(text) ?? { first: each, last: each, places: new Set() };
    its.last = each;
    its.places.add(`${each.topicId}${each.partition}`);
    alike.set(text, its);
  });
  return Array.from(alike, ([text, { first, last, places }]) => {
    if (first === last) return named(first);
    return {
      offset: first.offset,
      time: first.time,
      kind: kindOf(first.change),
      text: `${partitions(places.size)}: ${text}`,
    };
  });
}

export function kindOf({ leader, replicas }: PartitionChange): ClusterEvent['kind'] {
  return leader !== undefined ? 'leader' : replicas !== undefined ? 'replicas' : 'in-sync';
}

/** Describes a partition change. `leading` replaces the text about the leader if the caller has more detail. */
export function describeChange(
  { leader, replicas, isr, leaderRecoveryState }: PartitionChange,
  leading?: string,
): string {
  return [
    leader === undefined ? [] : (leading ?? (leader === NO_LEADER ? 'no leader' : `leader ${leader}`)),
    leaderRecoveryState === 'recovering' ? 'unclean election' : [],
    replicas === undefined ? [] : `replicas ${replicas.join(' ')}`,
    isr === undefined ? [] : isr.length === 0 ? 'none in sync' : `in sync ${isr.toSorted((a, b) => a - b).join(' ')}`,
  ]
    .flat()
    .join(', ');
}

function summary(change: PartitionChange): string {
  if (change.leader === NO_LEADER) return 'no leader';
  if (change.leaderRecoveryState === 'recovering') return 'unclean election';
  if (change.leader !== undefined) return 'another leader';
  return change.replicas === undefined ? 'other replicas in sync' : 'other replicas';
}

function partitions(count: number): string {
  return `${String(count).replace(/\B(?=(\d{3})+$)/g, ',')} ${count === 1 ? 'partition' : 'partitions'}`;
}
