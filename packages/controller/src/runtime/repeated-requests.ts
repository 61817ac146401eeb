import type { Configuration, Uuid } from '@moldau/core';
import { apis, decodeResponse, encodeResponse, metadataRecord, type ResponseInputOf } from '@moldau/kafka-protocol';
import { type ClusterImage, ResourceType } from '@moldau/metadata';
import { settingsDescriber } from '../configuration/topic-settings.ts';
import type { Decision } from '../decision.ts';
import type { AdminName } from './controller-calls.ts';

type Response = ResponseInputOf<AdminName>;
type CreatedTopics = ResponseInputOf<'createTopics'>;

/**
 * Carries out each administrative request once. A request whose answer got lost comes again, maybe to the next controller:
 * what it changed has its answer beside it in the metadata log.
 */
export class RepeatedRequests {
  readonly #image: ClusterImage;
  readonly #configuration: Configuration;

  constructor(image: ClusterImage, configuration: Configuration) {
    this.#image = image;
    this.#configuration = configuration;
  }

  /** What `decide` says the first time; later the same answer and no records. */
  once<Answer>(name: AdminName, requestId: Uuid, decide: () => Decision<Answer>): Decision<Answer> {
    const api = apis[name];
    const answered = this.#image.completedRequests.get(requestId);
    if (answered !== undefined) {
      const response = decodeResponse(api as never, answered.responseVersion, answered.response) as Response;
      const whole = name === 'createTopics' ? this.#withSettings(response as CreatedTopics) : response;
      return { records: [], whenCommitted: [{ type: 'reply', response: whole as Answer, everywhere: true }] };
    }
    const decision = decide();
    const reply = decision.whenCommitted.find((effect) => effect.type === 'reply');
    if (decision.records.length === 0 || reply === undefined) return decision; // decided anew it does no harm
    const short = name === 'createTopics' ? withoutSettings(reply.response as CreatedTopics) : reply.response;
    const responseVersion = api.versions.max;
    const response = encodeResponse(api as never, responseVersion, short as never);
    const note = metadataRecord('NoOpRecord', { requestId, responseVersion, response });
    return { ...decision, records: [...decision.records, note] };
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

/** The answer describes all settings of each new topic. They would make up most of the metadata log. */
function withoutSettings({ topics, ...rest }: CreatedTopics): CreatedTopics {
  return { ...rest, topics: topics.map((topic) => ({ ...topic, configs: null })) };
}
