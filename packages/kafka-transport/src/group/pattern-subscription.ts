import { NamePattern, PatternSyntaxError } from '@moldau/core';
import type { KafkaConnection } from '@moldau/kafka-client';
import { readMetadata } from '../known-topics.ts';
import type { TransportParts } from '../transport-parts.ts';
import type { MemberSettings } from './group-protocol.ts';

const INTERNAL_TOPICS = ['__consumer_offsets', '__transaction_state', '__share_group_state'];

/** Matches a member's pattern in the client. It never selects an internal topic. */
export class PatternSubscription {
  readonly #parts: TransportParts;
  readonly #subscription: MemberSettings['subscription'];
  #topics: readonly string[] = [];
  #matchedAt = Number.NEGATIVE_INFINITY;

  constructor(parts: TransportParts, { subscription }: MemberSettings) {
    this.#parts = parts;
    this.#subscription = subscription;
  }

  /** Whether Kafka's coordinator would assign internal topics for this pattern. */
  get matchesInternalTopics(): boolean {
    try {
      const pattern = new NamePattern(this.#subscription.pattern);
      return INTERNAL_TOPICS.some((name) => pattern.matches(name));
    } catch (error) {
      if (error instanceof PatternSyntaxError) return false;
      throw error;
    }
  }

  /** Returns the named and the matching topics, as of at most `metadata.max.age.ms` ago. Throws a PatternSyntaxError. */
  async topics(connection: KafkaConnection): Promise<readonly string[]> {
    const { topics, pattern } = this.#subscription;
    if (pattern === '') return topics;
    const now = this.#parts.ports.clock.now();
    if (now - this.#matchedAt < this.#parts.options.metadataMaxAgeMs) return this.#topics;
    const wanted = new NamePattern(pattern);
    const all = (await readMetadata(connection, null)).topics;
    const matching = all.filter(({ name, isInternal }) => !isInternal && wanted.matches(name!));
    this.#topics = [...new Set([...topics, ...matching.map(({ name }) => name!)])].sort();
    this.#matchedAt = now;
    return this.#topics;
  }
}
