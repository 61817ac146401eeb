import { createInterface } from 'node:readline/promises';
import type { Cluster, MirrorPlan, TopicPartition } from '@moldau/client';
import { shellWord } from '@moldau/operations';
import { CommandFailure } from '../command-failure.ts';
import { printNotice } from '../terminal/print.ts';

/** The partitions in which each group has an offset. */
export type LocalOffsets = ReadonlyMap<string, readonly TopicPartition[]>;

/**
 * Finds the offsets that groups have committed for the topics to adopt. They would keep the source's from being copied
 * (MI7), so they must go. Throws unless the user agrees.
 */
export async function confirmAdoption(cluster: Cluster, plan: MirrorPlan, isConfirmed: boolean): Promise<LocalOffsets> {
  const adopted = adoptedTopics(plan);
  const local = new Map<string, TopicPartition[]>();
  for (const { group, state } of adopted.size === 0 ? [] : await cluster.admin.listGroups()) {
    const offsets = (await cluster.admin.groupOffsets(group)).filter(({ topic }) => adopted.has(topic));
    if (offsets.length === 0) continue;
    if (state !== 'Empty')
      throw new CommandFailure(
        'rejected',
        `group ${group} has members and offsets for ${offsets[0]!.topic}; stop its consumers before you adopt the topic`,
      );
    local.set(
      group,
      offsets.map(({ topic, partition }) => ({ topic, partition })),
    );
  }
  if (local.size === 0 || isConfirmed) return local;
  const what = `--adopt deletes the offsets that these groups have for the adopted topics: ${[...local.keys()].join(', ')}`;
  if (!process.stdin.isTTY) throw new CommandFailure('rejected', `${what}; add --yes to agree`);
  printNotice(what);
  using lines = createInterface({ input: process.stdin, output: process.stderr });
  if (/^y(?:es)?$/i.test((await lines.question('Continue? [y/N] ')).trim())) return local;
  throw new CommandFailure('rejected', 'nothing has changed');
}

/** Deletes the offsets of the topics that were really adopted. Returns false if some remain. */
export async function deleteLocalOffsets(cluster: Cluster, local: LocalOffsets, plan: MirrorPlan): Promise<boolean> {
  const adopted = adoptedTopics(plan);
  let isComplete = true;
  for (const [group, all] of local) {
    const partitions = all.filter(({ topic }) => adopted.has(topic));
    if (partitions.length === 0) continue;
    const failure = await cluster.admin.deleteGroupOffsets(group, partitions).then(
      (results) => results.find(({ error }) => error !== undefined)?.error,
      (error: Error) => error,
    );
    if (failure === undefined) continue;
    const topics = [...new Set(partitions.map(({ topic }) => `--topic ${topic}`))].join(' ');
    printNotice(`moldau: ${failure.message}; run moldau groups delete-offsets ${shellWord(group)} ${topics}`);
    isComplete = false;
  }
  return isComplete;
}

function adoptedTopics({ topics }: MirrorPlan): Set<string> {
  return new Set(topics.filter(({ action }) => action === 'adopt').map(({ name }) => name));
}
