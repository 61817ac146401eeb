// What `mirror create --adopt` deletes in the topics that it turns into mirror topics.
import type { Admin, MirrorPlan, TopicPartition } from '@moldau/client';
import { shellWord } from '../text/shell-word.ts';

export interface AdoptionPlan {
  /** The offsets of these groups would keep the source's from being copied (MI7), so they must go. */
  readonly groups: ReadonlyMap<string, GroupPartitions>;
  readonly records: readonly OffsetRange[];
  /** Why the topics cannot be adopted now. The plan is then incomplete. */
  readonly obstacle?: string;
}

/** The partitions in which a group has an offset, or a share group has state. */
interface GroupPartitions {
  readonly isShareGroup: boolean;
  readonly all: readonly TopicPartition[];
}

export interface OffsetRange extends TopicPartition {
  readonly from: number;
  readonly upTo: number;
}

/** `plan` is the result of the change with `validateOnly`. */
export async function planAdoption(admin: Admin, plan: MirrorPlan): Promise<AdoptionPlan> {
  const adopted = adoptedTopics(plan);
  const groups = new Map<string, GroupPartitions>();
  for (const { group, state, type } of adopted.size === 0 ? [] : await admin.listGroups()) {
    const isShareGroup = type === 'share';
    const stored = isShareGroup
      ? (await admin.describeQueue(group, { ages: false })).partitions
      : await admin.groupOffsets(group);
    const offsets = stored.filter(({ topic }) => adopted.has(topic));
    if (offsets.length === 0) continue;
    if (state !== 'Empty') {
      const obstacle = `group ${group} has members and offsets for ${offsets[0]!.topic}; stop its consumers before you adopt the topic`;
      return { groups, records: [], obstacle };
    }
    groups.set(group, { isShareGroup, all: offsets.map(({ topic, partition }) => ({ topic, partition })) });
  }
  return { groups, records: await recordsBelowSource(admin, plan) };
}

/** The records that an adoption deletes, because a mirror topic follows the source's log start offset. */
export async function recordsBelowSource(admin: Admin, { topics }: MirrorPlan): Promise<OffsetRange[]> {
  const cut = topics.filter(({ sourceStartOffsets }) => sourceStartOffsets.some((offset) => offset > 0));
  if (cut.length === 0) return [];
  const sourceStarts = new Map(cut.map(({ name, sourceStartOffsets }) => [name, sourceStartOffsets]));
  const { topics: here } = await admin.metadata({ topics: [...sourceStarts.keys()] });
  for (const { error } of here) if (error !== undefined) throw error;
  const all = here.flatMap(({ name, partitions }) => partitions.map(({ partition }) => ({ topic: name, partition })));
  const offsetsAt = async (at: 'beginning' | 'end') =>
    (await admin.listOffsets(all.map((each) => ({ ...each, at })))).map(({ offset, error }) => {
      if (error !== undefined) throw error;
      return offset;
    });
  const [starts, ends] = await Promise.all([offsetsAt('beginning'), offsetsAt('end')]);
  return all.flatMap(({ topic, partition }, index) => {
    const [from, upTo] = [starts[index]!, Math.min(ends[index]!, sourceStarts.get(topic)![partition] ?? 0)];
    return from < upTo ? { topic, partition, from, upTo } : [];
  });
}

/** Deletes the offsets of the topics that `applied` has adopted. Returns a message for each group that keeps some. */
export async function finishAdoption(admin: Admin, { groups }: AdoptionPlan, applied: MirrorPlan): Promise<string[]> {
  const adopted = adoptedTopics(applied);
  const failures: string[] = [];
  for (const [group, { isShareGroup, all }] of groups) {
    const partitions = all.filter(({ topic }) => adopted.has(topic));
    if (partitions.length === 0) continue;
    const names = [...new Set(partitions.map(({ topic }) => topic))];
    const deletion = isShareGroup
      ? admin.deleteQueueOffsets(group, names).then(() => [])
      : admin.deleteGroupOffsets(group, partitions);
    const failure = await deletion.then(
      (results) => results.find(({ error }) => error !== undefined)?.error,
      (error: Error) => error,
    );
    if (failure === undefined) continue;
    const topics = names.map((topic) => `--topic ${topic}`).join(' ');
    failures.push(
      `${failure.message}; run moldau ${isShareGroup ? 'queues' : 'groups'} delete-offsets ${shellWord(group)} ${topics}`,
    );
  }
  return failures;
}

function adoptedTopics({ topics }: MirrorPlan): Set<string> {
  return new Set(topics.filter(({ action }) => action === 'adopt').map(({ name }) => name));
}
