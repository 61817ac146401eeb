// What `mirror create --adopt` deletes in the topics that it turns into mirror topics.
import type { Admin, MirrorDescription, MirrorPartitionDescription, MirrorPlan, TopicPartition } from '@moldau/client';
import { checkOwnPermissions, type NeededPermission, uncheckedWarnings } from '@moldau/security';
import { shellWord } from '../text/shell-word.ts';

export interface AdoptionPlan {
  /** The offsets of these groups would keep the source's from being copied (MI7), so they must go. */
  readonly groups: ReadonlyMap<string, GroupPartitions>;
  readonly records: readonly OffsetRange[];
  /** Why the topics cannot be adopted now. The plan is then incomplete. */
  readonly obstacle?: string;
  readonly warnings: readonly string[];
}

/** The partitions in which a group has an offset, or a share group has state. */
interface GroupPartitions {
  readonly isShareGroup: boolean;
  readonly all: readonly TopicPartition[];
}

interface FoundGroup extends GroupPartitions {
  readonly group: string;
  readonly hasMembers: boolean;
}

/** A group with offsets that an interrupted adoption may have left. */
export interface UncopiedOffsets {
  /** Undefined if the groups could not be examined. */
  readonly group?: string;
  readonly message: string;
  /** False if the group has members, or if the topics are paused. Either explains offsets that are not copied. */
  readonly isSuspect: boolean;
}

export interface OffsetRange extends TopicPartition {
  readonly from: number;
  readonly upTo: number;
}

/** `plan` is the result of the change with `validateOnly`. */
export async function planAdoption(admin: Admin, plan: MirrorPlan): Promise<AdoptionPlan> {
  const topics = adoptedTopics(plan);
  const nothing: AdoptionPlan = { groups: new Map(), records: [], warnings: [] };
  if (topics.size === 0) return nothing;
  const listing = await checkOwnPermissions(admin, [['Describe', 'cluster']]);
  if (listing.denied.length > 0)
    return { ...nothing, obstacle: '--adopt needs Describe on the cluster to find all groups; add that ACL' };
  const found = await findOffsets(admin, topics);
  if (typeof found === 'string') return { ...nothing, obstacle: found };
  const { denied, unchecked } = await checkOwnPermissions(admin, permissionsToDelete(found));
  const obstacle = deletionObstacle(found, denied);
  return {
    groups: new Map(found.map(({ group, isShareGroup, all }) => [group, { isShareGroup, all }])),
    records: await recordsBelowSource(admin, plan),
    warnings: uncheckedWarnings([...listing.unchecked, ...unchecked], 'groups keep their old offsets'),
    ...(obstacle !== undefined && { obstacle }),
  };
}

/**
 * Returns each group with offsets that an interrupted adoption may have left in the mirror's topics.
 * `selects` gets their names on the source. A client cannot detect in which partitions an offset is copied, so these are
 * only named, never deleted.
 */
export async function uncopiedOffsets(
  admin: Admin,
  name: string,
  selects: (sourceName: string) => boolean,
): Promise<UncopiedOffsets[]> {
  const [before] = await admin.describeMirrors({ names: [name] });
  const kept = before!.topics.filter(({ state, sourceName }) => state !== 'promoted' && selects(sourceName));
  const found = await findOffsets(admin, new Set(kept.map((topic) => topic.name)));
  if (typeof found === 'string') return [{ message: found, isSuspect: true }];
  if (found.length === 0) return [];
  // This report is read after the offsets, so that it includes those that were copied meanwhile.
  const [mirror] = await admin.describeMirrors({ names: [name], groups: true });
  const copied = copiedCounts(mirror!);
  const paused = new Set(kept.filter(({ state }) => state === 'paused').map((topic) => topic.name));
  return found.flatMap(({ group, isShareGroup, all, hasMembers }) => {
    const topics = [...Map.groupBy(all, ({ topic }) => topic)]
      .filter(([topic, offsets]) => offsets.length > (copied.get(`${topic} ${group}`) ?? 0))
      .map(([topic]) => topic);
    const { unknown, uncopied } = Object.groupBy(topics, (topic) => (paused.has(topic) ? 'unknown' : 'uncopied'));
    const ofUncopied = uncopied && {
      group,
      message: `group ${group} has offsets for ${uncopied.join(', ')} that the mirror does not report as copied, as after an interrupted --adopt; unless the group reads here, run ${deletionCommand(group, isShareGroup, uncopied)}`,
      isSuspect: !hasMembers,
    };
    const ofPaused = unknown && {
      group,
      message: `a pause hides whether the offsets of group ${group} for ${unknown.join(', ')} are copied, or left by an interrupted --adopt; run moldau mirror resume ${name} ${unknown.join(' ')}, and repeat this command`,
      isSuspect: false,
    };
    return [ofUncopied ?? [], ofPaused ?? []].flat();
  });
}

/** By topic and group, the number of offsets that come from the source. */
function copiedCounts({ topics, groups }: MirrorDescription): Map<string, number> {
  // `behind` also counts the partitions that are not being copied, for which the mirror stores no offset.
  const isStopped = ({ fault, message, sourceEndOffset }: MirrorPartitionDescription) =>
    fault !== '' || message !== '' || sourceEndOffset < 0;
  const stopped = new Map(topics.map(({ name, partitions }) => [name, partitions.filter(isStopped).length]));
  return new Map(
    groups.map(({ group, topic, copied, behind, local }) => [
      `${topic} ${group}`,
      local > 0 ? 0 : copied + Math.max(0, behind - (stopped.get(topic) ?? 0)),
    ]),
  );
}

/**
 * Returns the groups with offsets for the topics, or a sentence if the broker would hide some from this user. The user must
 * have Describe on the cluster, as for describing a mirror.
 */
async function findOffsets(admin: Admin, topics: ReadonlySet<string>): Promise<FoundGroup[] | string> {
  if (topics.size === 0) return [];
  const { topics: here } = await admin.metadata({ topics: [...topics] });
  const listed = await admin.listGroups();
  if (listed.length === 0) return [];
  const hidden = here.filter(({ error }) => error?.error === 'TOPIC_AUTHORIZATION_FAILED').map(({ name }) => name);
  if (hidden.length > 0)
    return `--adopt cannot find the offsets of groups, because you may not describe ${hidden.join(', ')}; add an ACL for Read on each adopted topic`;
  const found: FoundGroup[] = [];
  for (const { group, state, type } of listed) {
    const isShareGroup = type === 'share';
    const stored = isShareGroup
      ? (await admin.describeQueue(group, { ages: false })).partitions
      : await admin.groupOffsets(group);
    const all = stored.filter(({ topic }) => topics.has(topic)).map(({ topic, partition }) => ({ topic, partition }));
    if (all.length > 0) found.push({ group, isShareGroup, all, hasMembers: state !== 'Empty' });
  }
  return found;
}

function permissionsToDelete(found: readonly FoundGroup[]): NeededPermission[] {
  const topics = new Set(found.flatMap(({ all }) => all.map(({ topic }) => topic)));
  return [
    ...[...topics].map((topic) => ['Read', 'topic', topic] as const),
    ...found.map(({ group }) => ['Delete', 'group', group] as const),
  ];
}

function deletionObstacle(found: readonly FoundGroup[], denied: readonly string[]): string | undefined {
  const busy = found.find(({ hasMembers }) => hasMembers);
  if (busy !== undefined)
    return `group ${busy.group} has members and offsets for ${busy.all[0]!.topic}; stop its consumers before you adopt the topic`;
  if (denied.length === 0) return undefined;
  return `--adopt cannot delete the offsets of groups; add an ACL for ${denied.join(', ')}`;
}

/** The records that an adoption deletes, because a mirror topic follows the source's log start offset. */
async function recordsBelowSource(admin: Admin, { topics }: MirrorPlan): Promise<OffsetRange[]> {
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
  // The SDK repeats a request whose response is lost, and the repetition finds the topics in the mirror.
  const planned = new Set([...groups.values()].flatMap(({ all }) => all.map(({ topic }) => topic)));
  const kept = new Set(
    applied.topics.flatMap(({ name, action }) => (action === 'keep' && planned.has(name) ? name : [])),
  );
  // Another operator may have paused or promoted such a topic since, and then no deleted offset is copied again.
  const mirrors = kept.size === 0 ? [] : await admin.describeMirrors().catch(() => []);
  for (const { name, state } of mirrors.flatMap(({ topics }) => topics))
    if (state === 'mirroring' && kept.delete(name)) adopted.add(name);
  const failures: string[] = [];
  for (const [group, { isShareGroup, all }] of groups) {
    const doubtful = [...new Set(all.map(({ topic }) => topic))].filter((topic) => kept.has(topic));
    if (doubtful.length > 0)
      failures.push(
        `group ${group} keeps its offsets for ${doubtful.join(', ')}, which an earlier request has adopted; unless moldau mirror describe shows a pause or a promotion since, run ${deletionCommand(group, isShareGroup, doubtful)}`,
      );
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
    failures.push(`${failure.message}; run ${deletionCommand(group, isShareGroup, names)}`);
  }
  return failures;
}

function deletionCommand(group: string, isShareGroup: boolean, topics: readonly string[]): string {
  const options = topics.map((topic) => `--topic ${topic}`).join(' ');
  return `moldau ${isShareGroup ? 'queues' : 'groups'} delete-offsets ${shellWord(group)} ${options}`;
}

function adoptedTopics({ topics }: MirrorPlan): Set<string> {
  return new Set(topics.filter(({ action }) => action === 'adopt').map(({ name }) => name));
}
