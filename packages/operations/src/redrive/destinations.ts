import type { Cluster, ConsumerRecord, TopicDescription } from '@moldau/client';
import type { MoldauError } from '@moldau/core';
import { findTopic } from '../describe/find-topic.ts';
import { invalidRequest } from '../http-error.ts';
import { describeOmission, originOf, queueOf, timesRedriven } from '../records/redrive.ts';
import { type PendingRange, positionOf, readUpTo } from './dead-letters.ts';

/** A topic that dead letters go back to. */
export interface Destination extends TopicDescription {
  readonly records: number;
  /** How many of these records have been redriven before. */
  readonly again: number;
  /** The queues that wrote these dead letters. */
  readonly queues: ReadonlySet<string>;
}

export type OnOmitted = (record: ConsumerRecord, why: string) => void;

/**
 * Reads all pending dead letters and counts them by destination topic. `overrideTopic` replaces their origin headers.
 * `omitted` receives the dead letters that cannot be sent, because they lack their record.
 * Throws an HttpError if a record has no origin, or if a destination does not exist.
 */
export async function findDestinations(
  cluster: Cluster,
  topic: string,
  { from, to }: PendingRange,
  overrideTopic: string | undefined,
  omitted?: OnOmitted,
): Promise<Map<string, Destination>> {
  const counts = new Map<string | undefined, { records: number; again: number; queues: Set<string> }>();
  let stray: ConsumerRecord | undefined;
  const assignments = from.flatMap((offset, partition) =>
    offset < to[partition]! ? [{ topic, partition, from: { offset } }] : [],
  );
  if (assignments.length === 0) return new Map();
  const consumer = cluster.consumer({ assignments });
  for await (const records of readUpTo(cluster, consumer, { to }))
    for (const record of records) {
      const destination = overrideTopic ?? originOf(record);
      if (destination === undefined || destination === topic) stray ??= record;
      const count = counts.get(destination) ?? { records: 0, again: 0, queues: new Set() };
      count.records++;
      if (timesRedriven(record) > 0) count.again++;
      const omission = describeOmission(record);
      if (omission !== undefined) omitted?.(record, omission);
      const queue = queueOf(record);
      if (queue !== undefined) count.queues.add(queue);
      counts.set(destination, count);
    }
  await consumer.close();
  if (stray !== undefined) {
    const what = `the record at ${positionOf(stray)} has no x-original-topic header that names another topic`;
    throw invalidRequest(`${what}; use --to TOPIC to send all records to one topic`);
  }
  const found = Array.from(counts, async ([name, count]) => {
    return [name!, { ...(await findTopic(cluster, name!)), ...count }] as const;
  });
  return new Map((await Promise.all(found)).sort(([one], [other]) => (one < other ? -1 : 1)));
}

/** Returns a line for each permission that sending would need, and that the user lacks. */
export async function findMissingPermissions(
  { admin }: Cluster,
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
