import { type ApiName, apis, type Field } from '@moldau/kafka-protocol';
import fc from 'fast-check';
import { arbitraryMessage } from '../../packages/kafka-protocol/src/testing/arbitrary-message.ts';
import type { Question } from './scenario.ts';

const COUNT = 10;
const SEED = 1;

/** Those that change nothing and do not wait, whatever they are asked. */
const harmless: readonly ApiName[] = [
  'listOffsets',
  'offsetForLeaderEpoch',
  'describeConfigs',
  'listPartitionReassignments',
  'describeCluster',
  'describeProducers',
  'listConfigResources',
  'describeTopicPartitions',
];

/** Requests that nobody would think of, the same in every run. Every second one is about the topic of the stage. */
export function generatedQuestions(name: ApiName, version: number): Question[] {
  if (!harmless.includes(name)) return [];
  const { fields } = apis[name].request as { readonly fields: Readonly<Record<string, Field>> };
  const requests = fc.sample(arbitraryMessage(fields, version), { numRuns: COUNT, seed: SEED });
  return requests.map((request, i) => ({
    what: `generated ${i + 1}`,
    from: version,
    to: version,
    ask: ({ topic }) => simplified(request, i % 2 === 0 ? topic : undefined) as never,
  }));
}

/** Lists with one entry at most, for Kafka has an order of its own. */
function simplified(value: unknown, topic: string | undefined): unknown {
  if (Array.isArray(value)) return value.slice(0, 1).map((item) => simplified(item, topic));
  if (typeof value !== 'object' || value === null || Buffer.isBuffer(value)) return value;
  const entries = Object.entries(value).map(([field, content]) => {
    const isTopic = topic !== undefined && typeof content === 'string' && /^(?:topic|name|topicName)$/.test(field);
    if (field === 'isolationLevel') return [field, Number(content) & 1]; // Kafka fails with others, whatever is asked
    return [field, isTopic ? topic : simplified(content, topic)];
  });
  return Object.fromEntries(entries);
}
