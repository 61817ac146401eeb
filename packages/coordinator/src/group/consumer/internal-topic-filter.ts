import { isInternalTopic } from '@moldau/metadata';
import { IdMap } from '../../runtime/id-map.ts';
import type { GroupState, ResolvedPatterns } from './group-state.ts';

/**
 * A Kafka client's pattern matches internal topics, and a pattern of Moldau's own client (the SDK) does not. Members
 * with the same pattern share one list of topics, and the log does not record which kind a member is. So an internal
 * topic enters a list only when this coordinator has identified every member with that pattern as a Kafka client, and
 * it leaves the list when an SDK member subscribes.
 */
export class InternalTopicFilter {
  readonly #kafkaClients = new Set<string>();
  #hasWithheld = false;

  /**
   * Marks the member as a Kafka client. Returns true if the topics should be searched again: the member was not marked
   * before, and the last search withheld an internal topic.
   */
  addKafkaClient(memberId: string): boolean {
    if (this.#kafkaClients.has(memberId)) return false;
    this.#kafkaClients.add(memberId);
    return this.#hasWithheld;
  }

  forget(memberId: string): void {
    this.#kafkaClients.delete(memberId);
  }

  /** Removes from a search result the internal topics that must not be added to a pattern's list. */
  apply(group: GroupState, found: ResolvedPatterns): ResolvedPatterns {
    const allowed = new IdMap(found);
    const restricted = new IdMap<true>();
    for (const [memberId, { subscribedTopicRegex: source }] of group.members)
      if (source !== null && !this.#kafkaClients.has(memberId)) restricted.set(source, true);
    this.#hasWithheld = false;
    for (const [source, topics] of found) {
      if (!restricted.has(source)) continue;
      const kept = topics.filter((name) => !isInternalTopic(name) || group.patterns.get(source)?.includes(name));
      this.#hasWithheld ||= kept.length < topics.length;
      allowed.set(source, kept);
    }
    return allowed;
  }
}
