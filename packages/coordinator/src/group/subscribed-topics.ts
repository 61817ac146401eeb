import { NAME_BYTES_MAX } from '../request-limits.ts';

/** The topics in the subscription of a classic member, without names that are far too long for a topic and slow in a Set. */
export function subscribedTopics(subscription: { readonly topics: readonly string[] } | undefined): Set<string> {
  return new Set(subscription?.topics.filter((name) => name.length <= NAME_BYTES_MAX));
}
