import {
  checkOptions,
  invalidCall,
  invalidConfig,
  MoldauError,
  originOf,
  partitionName,
  redriveGroup,
} from '@moldau/core';
import { checkOwnPermissions, type NeededPermission, uncheckedWarnings } from '@moldau/security';
import type { TopicDescription } from '../admin/cluster-contract.ts';
import { checkSignal } from '../check-signal.ts';
import type { LibraryClient } from '../library-client.ts';
import { findPending, heldBackWarnings } from './dead-letters.ts';
import { type FoundLetters, findLetters } from './find-letters.ts';
import { unionOf } from './offset-ranges.ts';
import type { RedriveOptions, RedrivePlan } from './redrive-contract.ts';
import {
  encodeProgress,
  type LetterTopic,
  METADATA_MAX,
  offsetOf,
  type Progress,
  readProgress,
} from './redrive-progress.ts';
import { type RedriveJob, sendBack } from './send-back.ts';

/** Reads the pending dead letters, and changes nothing. */
export async function planRedrive(client: LibraryClient, topic: string, options: RedriveOptions): Promise<RedrivePlan> {
  checkRedrive(topic, options);
  const { to } = options;
  const { id: topicId, partitions } = await describeTopic(client, topic);
  const source = { topic, topicId };
  const group = redriveGroup(topic);
  // A selection can wait for its turn, so that a program may redrive single letters concurrently.
  if (options.select === undefined && (await client.admin.describeGroups([group]))[0]!.members.length > 0)
    throw invalidCall(`another redrive of this topic is running: group '${group}' has a member`);
  const progress = await readProgress(client.admin, source);
  const pending = await findPending(client, source, partitions.length, progress);
  const heldBack = await heldBackWarnings(client, pending);
  const found = await findLetters(client, pending, progress, options);
  const metadataLength = longestMetadata(source, found, progress);
  const { planned, offsets, ends, counts, unselected, skipped } = found;
  const names = [...counts.keys()].sort();
  const sizes = new Map(
    await Promise.all(
      names.map(async (name) => [name, (await describeTopic(client, name)).partitions.length] as const),
    ),
  );
  const { denied, unchecked } = await checkOwnPermissions(client.admin, neededPermissions(group, names));
  const missingPermissions = denied.map((permission) => `the redrive needs ${permission}; nothing was sent`);
  const job: RedriveJob = {
    range: { ...pending, to: ends },
    planned,
    offsets,
    metadataLength,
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
    warnings: [...heldBack, ...uncheckedWarnings(unchecked, 'the redrive stops at its first denied request')],
    execute: async (own = {}) => {
      checkOptions(own, { signal: true, onSkipped: true, onStalled: true });
      checkSignal(own, 'execute()');
      checkAreFunctions({ onSkipped: own.onSkipped, onStalled: own.onStalled }, 'execute()', 'a line');
      if (missingPermissions.length > 0) throw invalidCall(missingPermissions.join('; '));
      return names.length === 0 ? { sent: 0, rejected: 0 } : sendBack(client, job, own);
    },
  };
}

function checkRedrive(topic: string, options: RedriveOptions): void {
  if (typeof topic !== 'string' || topic === '')
    throw invalidConfig('planRedrive() without a topic', "name the dead-letter topic: planRedrive('dlq.mail')");
  checkOptions(options, { to: true, select: true, onHandled: true });
  const { to, select, onHandled } = options;
  if (to !== undefined && (typeof to !== 'string' || to === topic))
    throw invalidConfig(`planRedrive() with to=${JSON.stringify(to)}`, 'name a topic other than the dead-letter topic');
  checkAreFunctions({ select, onHandled }, 'planRedrive()', 'a letter');
}

function checkAreFunctions(options: Readonly<Record<string, unknown>>, call: string, argument: string): void {
  for (const [name, value] of Object.entries(options))
    if (value !== undefined && typeof value !== 'function')
      throw invalidConfig(`the \`${name}\` option of ${call}`, `pass a function that takes ${argument}`);
}

/**
 * Returns the length of the longest metadata that the redrive needs, which may not be its last one. Throws
 * INVALID_REQUEST if that is too long.
 */
function longestMetadata({ topic, topicId }: LetterTopic, found: FoundLetters, progress: Progress): number {
  let longest = 0;
  for (const [partition, ranges] of found.planned.entries()) {
    if (found.ends[partition] === 0) continue;
    let handled = progress.get(partition) ?? [];
    for (const range of ranges) {
      handled = unionOf(handled, [range]);
      if (offsetOf(handled) >= range[1]) continue;
      longest = Math.max(longest, encodeProgress(topicId, handled).metadata.length);
      if (longest > METADATA_MAX)
        throw invalidCall(
          `group '${redriveGroup(topic)}' cannot store which letters of ${partitionName({ topic, partition })} were sent, because too many others lie between them`,
          { hint: 'select fewer letters, or also those between them' },
        );
    }
  }
  return longest;
}

async function describeTopic({ admin }: LibraryClient, name: string): Promise<TopicDescription> {
  const topic = (await admin.metadata({ topics: [name] })).topics.find((each) => each.name === name);
  if (topic === undefined || topic.error?.error === 'UNKNOWN_TOPIC_OR_PARTITION') {
    const hint = `create it with moldau topics create ${/^[\w.-]+$/.test(name) ? name : 'TOPIC'}`;
    throw new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', `no topic '${name}'`, { hint, isLocal: true });
  }
  if (topic.error !== undefined) throw topic.error;
  return topic;
}

function neededPermissions(group: string, destinations: readonly string[]): NeededPermission[] {
  if (destinations.length === 0) return [];
  return [['Read', 'group', group], ...destinations.map((topic) => ['Write', 'topic', topic] as const)];
}
