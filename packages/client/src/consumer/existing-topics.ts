import { methods } from '@moldau/rpc';
import type { ClientParts } from '../client-parts.ts';
import { callBroker } from '../cluster/call-broker.ts';

/**
 * The topics that existed when a consumer with a pattern started. Its assignments cannot show that, because a topic may
 * also be new to this member only.
 */
export class ExistingTopics {
  readonly #parts: ClientParts;
  readonly #closing: AbortSignal;
  #names: ReadonlySet<string> | 'listing' | undefined;

  constructor(parts: ClientParts, closing: AbortSignal) {
    this.#parts = parts;
    this.#closing = closing;
  }

  /** Whether the topic was created after the list was made. */
  isNew(topic: string): boolean {
    return typeof this.#names === 'object' && !this.#names.has(topic);
  }

  /** Requests the list, unless it has done so. Call it whenever the brokers respond, so that it repeats a failed request. */
  async list(): Promise<void> {
    if (this.#names !== undefined) return;
    this.#names = 'listing';
    const { brokers, configuration } = this.#parts;
    const request = { topics: [], topicIds: [], allTopics: true, createMissing: false, internal: false };
    const options = { timeoutMs: configuration['default.api.timeout.ms'], signal: this.#closing };
    // The consumer's other requests meet the same fault, and report it.
    const result = await callBroker(brokers, methods.Admin.Metadata, request, options).catch(() => undefined);
    this.#names = result && new Set(result.response.topics.map(({ name }) => name));
  }
}
