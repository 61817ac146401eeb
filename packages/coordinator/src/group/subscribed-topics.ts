import { NAME_BYTES_MAX } from '../request-limits.ts';

/**
 * The topics in a classic member's subscription. Overlong names are dropped: no topic has such a name, and very long
 * strings collide in a Set, because V8 hashes them by length alone.
 */
export function subscribedTopics(subscription: { readonly topics: readonly string[] } | undefined): Set<string> {
  return new Set(subscription?.topics.filter((name) => name.length <= NAME_BYTES_MAX));
}
