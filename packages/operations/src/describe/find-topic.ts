import type { Cluster, TopicDescription } from '@moldau/client';
import { invalidRequest } from '../http-error.ts';
import { shellWord } from '../text/shell-word.ts';

/** Throws an HttpError if the topic does not exist. */
export async function findTopic({ admin }: Cluster, name: string): Promise<TopicDescription> {
  const topic = (await admin.metadata({ topics: [name] })).topics.find((each) => each.name === name);
  if (topic === undefined || topic.error?.error === 'UNKNOWN_TOPIC_OR_PARTITION')
    throw invalidRequest(`no topic '${name}'`, `create it with moldau topics create ${shellWord(name)}`);
  if (topic.error !== undefined) throw topic.error;
  return topic;
}
