import { NAME_BYTES_MAX } from '../request-limits.ts';

/**
 * The topics in a classic member's subscription. Overlong names are dropped: they cannot be topics and would slow a
 * Set.
 */
export function subscribedTopics(subscription: { readonly topics: readonly string[] } | undefined): Set<string> {
  return new Set(subscription?.topics.filter((name) => name.length <= NAME_BYTES_MAX));
}
