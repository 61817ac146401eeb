import { MoldauError } from '@moldau/core';
import type { StartingPoint, TopicPartition } from '../record.ts';

/** Where a consumer reads, and from where on. */
export interface SubscriptionOptions {
  /** The same as `groupId`: the members of a group share the partitions, and go on where the group stopped. */
  readonly group?: string;
  /** All partitions of these topics, later ones too; in a group a part of them. */
  readonly topics?: readonly string[];
  /** In a group: topics whose whole name matches, in RE2's syntax. */
  readonly pattern?: string;
  /** Or just these partitions; `from` here wins over the one for all. */
  readonly assignments?: readonly (TopicPartition & { readonly from?: StartingPoint })[];
  /** Left out: as `auto.offset.reset` says. In a group it counts where that has no offset yet. */
  readonly from?: StartingPoint;
}

/** A consumer reads whole topics or single partitions; a group has to know which. Throws INVALID_CONFIG. */
export function checkSubscription(options: SubscriptionOptions, group: string): void {
  const { topics = [], pattern = '', assignments = [], from } = options;
  if (options.group === '') throw wrong("group ''", 'name one, or leave it out to read without a group');
  if (!Array.isArray(topics) || topics.some((topic) => typeof topic !== 'string' || topic === ''))
    throw wrong(`topics ${JSON.stringify(topics)}`, "write a list of names: ['orders']");
  if (typeof pattern !== 'string') throw wrong(`pattern ${pattern}`, "write a text for whole names: 'orders-.*'");
  if (!Array.isArray(assignments))
    throw wrong(`assignments ${JSON.stringify(assignments)}`, "write a list: [{ topic: 'orders', partition: 0 }]");
  for (const start of [from, ...assignments.map((place) => place.from)]) if (start !== undefined) checkStart(start);
  if (group === '') {
    if (pattern !== '') throw wrong(`pattern '${pattern}' without a group`, 'name a group, or list the topics');
    return;
  }
  const isShared = topics.length > 0 || pattern !== '';
  if (!isShared && assignments.length === 0)
    throw wrong(`group '${group}' without topics`, "say what it reads: topics: ['orders']");
  if (isShared && assignments.length > 0)
    throw wrong(`group '${group}' with topics and assignments`, 'leave one out: a group shares out whole topics');
}

/** Throws INVALID_CONFIG. */
export function checkStart(start: StartingPoint): void {
  if (start === 'beginning' || start === 'end') return;
  const { offset, timestamp } = Object(start) as { readonly offset?: unknown; readonly timestamp?: unknown };
  if (Number.isFinite(offset ?? timestamp)) return;
  throw wrong(`from ${JSON.stringify(start)}`, "write 'beginning', 'end', { offset: 5 } or { timestamp: Date.now() }");
}

function wrong(what: string, hint: string): MoldauError {
  return new MoldauError('INVALID_CONFIG', what, { hint });
}
