import type { Configuration, Uuid } from '@moldau/core';
import { apis, decodeResponse, encodeResponse, metadataRecord, type ResponseInputOf } from '@moldau/kafka-protocol';
import { type ClusterImage, ResourceType } from '@moldau/metadata';
import { settingsDescriber } from '../configuration/topic-settings.ts';
import type { Decision } from '../decision.ts';
import type { AdminName } from './controller-calls.ts';

type Response = ResponseInputOf<AdminName>;
type CreatedTopics = ResponseInputOf<'createTopics'>;

/**
 * Makes admin requests idempotent. After a lost response the broker retries, possibly with the next controller, so the
 * response is stored in the metadata log together with the change.
 */
export class RequestDeduplicator {
  readonly #image: ClusterImage;
  readonly #configuration: Configuration;

  constructor(image: ClusterImage, configuration: Configuration) {
    this.#image = image;
    this.#configuration = configuration;
  }

  /** Calls `decide` for the first attempt. A retry gets the stored response and writes no records. */
  once<Result>(name: AdminName, requestId: Uuid, decide: () => Decision<Result>): Decision<Result> {
    const api = apis[name];
    const stored = this.#image.completedRequests.get(requestId);
    if (stored !== undefined) {
      const response = decodeResponse(api as never, stored.responseVersion, stored.response) as Response;
      const whole = name === 'createTopics' ? this.#withSettings(response as CreatedTopics) : response;
      return { records: [], whenCommitted: [{ type: 'reply', response: whole as Result, everywhere: true }] };
    }
    const decision = decide();
    const reply = decision.whenCommitted.find((effect) => effect.type === 'reply');
    // Nothing changed, so a retry can safely be decided again.
    if (decision.records.length === 0 || reply === undefined) return decision;
    const short = name === 'createTopics' ? withoutSettings(reply.response as CreatedTopics) : reply.response;
    const responseVersion = api.versions.max;
    const response = encodeResponse(api as never, responseVersion, short as never);
    const responseRecord = metadataRecord('NoOpRecord', { requestId, responseVersion, response });
    return { ...decision, records: [...decision.records, responseRecord] };
  }

  #withSettings({ topics, ...rest }: CreatedTopics): CreatedTopics {
    const describe = settingsDescriber(this.#configuration, this.#image);
    const settingsOf = (topic: string) => describe(this.#image.configs.of(ResourceType.TOPIC, topic));
    return {
      ...rest,
      topics: topics.map((topic) =>
        topic.errorCode || topic.topicConfigErrorCode ? topic : { ...topic, configs: settingsOf(topic.name) },
      ),
    };
  }
}

/** Drops the topic configs from a CreateTopics response before it is stored. They would dominate the metadata log. */
function withoutSettings({ topics, ...rest }: CreatedTopics): CreatedTopics {
  return { ...rest, topics: topics.map((topic) => ({ ...topic, configs: null })) };
}
