import { createInterface } from 'node:readline/promises';
import type { Cluster, MirrorPlan, TopicPartition } from '@moldau/client';
import { shellWord } from '@moldau/operations';
import { CommandFailure } from '../command-failure.ts';
import { printNotice } from '../terminal/print.ts';

/** The partitions in which each group has an offset, or a share group has state. */
export type LocalOffsets = ReadonlyMap<string, GroupPartitions>;

interface GroupPartitions {
  readonly isShareGroup: boolean;
  readonly all: readonly TopicPartition[];
}

const PARTITIONS_SHOWN = 5;

/**
 * Finds what an adoption deletes, and throws unless the user agrees. The offsets that groups have committed for the
 * topics would keep the source's from being copied (MI7), so they must go.
 */
export async function confirmAdoption(cluster: Cluster, plan: MirrorPlan, isConfirmed: boolean): Promise<LocalOffsets> {
  const adopted = adoptedTopics(plan);
  const local = new Map<string, GroupPartitions>();
  for (const { group, state, type } of adopted.size === 0 ? [] : await cluster.admin.listGroups()) {
    const isShareGroup = type === 'share';
    const stored = isShareGroup
      ? (await cluster.admin.describeQueue(group, { ages: false })).partitions
      : await cluster.admin.groupOffsets(group);
    const offsets = stored.filter(({ topic }) => adopted.has(topic));
    if (offsets.length === 0) continue;
    if (state !== 'Empty')
      throw new CommandFailure(
        'rejected',
        `group ${group} has members and offsets for ${offsets[0]!.topic}; stop its consumers before you adopt the topic`,
      );
    local.set(group, { isShareGroup, all: offsets.map(({ topic, partition }) => ({ topic, partition })) });
  }
  const groups = `--adopt deletes the offsets that these groups have for the adopted topics: ${[...local.keys()].join(', ')}`;
  const records = await deletedRecords(cluster, plan);
  const what = [records ?? [], local.size === 0 ? [] : groups].flat().join('; ');
  if (isConfirmed && records !== undefined) printNotice(`warning: ${records}`);
  if (what === '' || isConfirmed) return local;
  if (!process.stdin.isTTY) throw new CommandFailure('rejected', `${what}; add --yes to agree`);
  printNotice(what);
  using lines = createInterface({ input: process.stdin, output: process.stderr });
  if (/^y(?:es)?$/i.test((await lines.question('Continue? [y/N] ')).trim())) return local;
  throw new CommandFailure('rejected', 'nothing has changed');
}

/** Names the records that an adoption deletes, if any, because a mirror topic follows the source's log start offset. */
export async function deletedRecords({ admin }: Cluster, { topics }: MirrorPlan): Promise<string | undefined> {
  const cut = topics.filter(({ sourceStartOffsets }) => sourceStartOffsets.some((offset) => offset > 0));
  if (cut.length === 0) return undefined;
  const sourceStarts = new Map(cut.map(({ name, sourceStartOffsets }) => [name, sourceStartOffsets]));
  const { topics: here } = await admin.metadata({ topics: [...sourceStarts.keys()] });
  const all = here.flatMap(({ name, partitions }) => partitions.map(({ partition }) => ({ topic: name, partition })));
  const offsetsAt = async (at: 'beginning' | 'end') =>
    (await admin.listOffsets(all.map((each) => ({ ...each, at })))).map(({ offset, error }) => {
      if (error !== undefined) throw error;
      return offset;
    });
  const [starts, ends] = await Promise.all([offsetsAt('beginning'), offsetsAt('end')]);
  const ranges = all.flatMap(({ topic, partition }, index) => {
    const [from, upTo] = [starts[index]!, Math.min(ends[index]!, sourceStarts.get(topic)![partition] ?? 0)];
    return from < upTo ? `${topic}-${partition} offsets ${from} to ${upTo - 1}` : [];
  });
  if (ranges.length === 0) return undefined;
  const more =
    ranges.length > PARTITIONS_SHOWN ? ` and those of ${ranges.length - PARTITIONS_SHOWN} more partitions` : '';
  return `--adopt deletes the records that the source does not have below its log start: ${ranges.slice(0, PARTITIONS_SHOWN).join(', ')}${more}`;
}

/** Deletes the offsets of the topics that were really adopted. Returns false if some remain. */
export async function deleteLocalOffsets(cluster: Cluster, local: LocalOffsets, plan: MirrorPlan): Promise<boolean> {
  const adopted = adoptedTopics(plan);
  let isComplete = true;
  for (const [group, { isShareGroup, all }] of local) {
    const partitions = all.filter(({ topic }) => adopted.has(topic));
    if (partitions.length === 0) continue;
    const names = [...new Set(partitions.map(({ topic }) => topic))];
    const deletion = isShareGroup
      ? cluster.admin.deleteQueueOffsets(group, names).then(() => [])
      : cluster.admin.deleteGroupOffsets(group, partitions);
    const failure = await deletion.then(
      (results) => results.find(({ error }) => error !== undefined)?.error,
      (error: Error) => error,
    );
    if (failure === undefined) continue;
    const topics = names.map((topic) => `--topic ${topic}`).join(' ');
    printNotice(
      `moldau: ${failure.message}; run moldau ${isShareGroup ? 'queues' : 'groups'} delete-offsets ${shellWord(group)} ${topics}`,
    );
    isComplete = false;
  }
  return isComplete;
}

function adoptedTopics({ topics }: MirrorPlan): Set<string> {
  return new Set(topics.filter(({ action }) => action === 'adopt').map(({ name }) => name));
}
