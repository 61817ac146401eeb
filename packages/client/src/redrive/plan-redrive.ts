import { checkOptions, invalidCall, invalidConfig, MoldauError, originOf, partitionName } from '@moldau/core';
import { checkSignal } from '../check-signal.ts';
import { findPending } from './dead-letters.ts';
import { type FoundLetters, findLetters } from './find-letters.ts';
import { unionOf } from './offset-ranges.ts';
import type { RedriveClient } from './redrive-client.ts';
import type { RedriveOptions, RedrivePlan } from './redrive-contract.ts';
import { encodeProgress, METADATA_MAX, type Progress, readProgress, redriveGroup } from './redrive-progress.ts';
import { type RedriveJob, sendBack } from './send-back.ts';

/** Reads the pending dead letters, and changes nothing. */
export async function planRedrive(client: RedriveClient, topic: string, options: RedriveOptions): Promise<RedrivePlan> {
  checkRedrive(topic, options);
  const { to } = options;
  const partitions = await countPartitions(client, topic);
  const group = redriveGroup(topic);
  const [described] = await client.admin.describeGroups([group]);
  if (described!.members.length > 0)
    throw invalidCall(`another redrive of this topic is running: group '${group}' has a member`);
  const progress = await readProgress(client.admin, topic);
  const pending = await findPending(client, topic, partitions, progress);
  const found = await findLetters(client, pending, progress, options);
  checkIsStorable(topic, found, progress);
  const { planned, ends, counts, unselected, skipped } = found;
  const names = [...counts.keys()].sort();
  const sizes = new Map(
    await Promise.all(names.map(async (name) => [name, await countPartitions(client, name)] as const)),
  );
  const missingPermissions = await findMissingPermissions(client, group, names);
  const job: RedriveJob = {
    range: { ...pending, to: ends },
    planned,
    isSelection: unselected > 0,
    destinationOf: (letter) => {
      const name = to ?? originOf(letter)!;
      return { name, partitions: sizes.get(name)! };
    },
  };
  return {
    destinations: names.map((name) => ({ topic: name, ...counts.get(name)!, queues: [...counts.get(name)!.queues] })),
    unselected,
    skipped,
    missingPermissions,
    execute: async (own = {}) => {
      checkOptions(own, { signal: true, onSkipped: true, onStalled: true });
      checkSignal(own, 'execute()');
      if (missingPermissions.length > 0) throw invalidCall(missingPermissions.join('; '));
      return names.length === 0 ? { sent: 0, rejected: 0 } : sendBack(client, job, own);
    },
  };
}

function checkRedrive(topic: string, options: RedriveOptions): void {
  if (typeof topic !== 'string' || topic === '')
    throw invalidConfig('planRedrive() without a topic', "name the dead-letter topic: planRedrive('dlq.mail')");
  checkOptions(options, { to: true, select: true });
  const { to, select } = options;
  if (to !== undefined && (typeof to !== 'string' || to === topic))
    throw invalidConfig(`planRedrive() with to=${JSON.stringify(to)}`, 'name a topic other than the dead-letter topic');
  if (select !== undefined && typeof select !== 'function')
    throw invalidConfig('the `select` option of planRedrive()', 'pass a function that takes a letter');
}

function checkIsStorable(topic: string, { planned, ends }: FoundLetters, progress: Progress): void {
  for (const [partition, ranges] of planned.entries()) {
    const { metadata } = encodeProgress(unionOf(progress.get(partition) ?? [], ranges));
    if (ends[partition]! > 0 && metadata.length > METADATA_MAX)
      throw invalidCall(
        `group '${redriveGroup(topic)}' cannot store which letters of ${partitionName({ topic, partition })} were sent, because too many others lie between them`,
        { hint: 'select fewer letters, or also those between them' },
      );
  }
}

async function countPartitions({ admin }: RedriveClient, name: string): Promise<number> {
  const topic = (await admin.metadata({ topics: [name] })).topics.find((each) => each.name === name);
  if (topic === undefined || topic.error?.error === 'UNKNOWN_TOPIC_OR_PARTITION') {
    const hint = `create it with moldau topics create ${/^[\w.-]+$/.test(name) ? name : 'TOPIC'}`;
    throw new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', `no topic '${name}'`, { hint, isLocal: true });
  }
  if (topic.error !== undefined) throw topic.error;
  return topic.partitions.length;
}

/** Returns a line for each permission that sending would need, and that the user lacks. */
async function findMissingPermissions(
  { admin }: RedriveClient,
  group: string,
  destinations: readonly string[],
): Promise<string[]> {
  if (destinations.length === 0) return [];
  const needed = [
    ['Read', 'read', 'group', group] as const,
    ...destinations.map((topic) => ['Write', 'write', 'topic', topic] as const),
  ];
  const lines = needed.map(async ([word, operation, resourceType, resourceName]) => {
    const isAllowed = await admin.isAllowed({ operation, resourceType, resourceName }).catch((error: MoldauError) => {
      if (error.error !== 'UNSUPPORTED_VERSION') throw error;
      return true; // An older broker lacks the call. The redrive then stops at its first denied record.
    });
    return isAllowed ? [] : [`the redrive needs ${word} on ${resourceType} '${resourceName}'; nothing was sent`];
  });
  return (await Promise.all(lines)).flat();
}
