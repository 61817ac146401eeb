import { Errors } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import { PARTITIONS_PER_STEP, runInSteps } from '../../requests/run-in-steps.ts';
import type { ApiBroker } from '../api-broker.ts';

const UNKNOWN = { total: -1, usable: -1 };

type Topic = ResponseInputOf<'describeLogDirs'>['results'][number]['topics'][number];

/** Reports the replica sizes in this broker's only log directory (KIP-113), and the space on its disk (KIP-827). */
export function describeLogDirs(broker: ApiBroker): ApiHandler<'describeLogDirs'> {
  return apiHandler('describeLogDirs', (request, { failed }, reply) => {
    const respond = (topics: Topic[]) => {
      const logDir = broker.configuration['log.dirs'][0] ?? '';
      broker.files.space(logDir, (_, { total: totalBytes, usable: usableBytes } = UNKNOWN) => {
        const results = [{ errorCode: Errors.NONE, logDir, topics, totalBytes, usableBytes }];
        reply({ throttleTimeMs: 0, errorCode: Errors.NONE, results });
      });
    };
    runInSteps(broker.requestScheduler, describeTopics(broker, request), respond, failed);
  });
}

function* describeTopics(broker: ApiBroker, request: RequestOf<'describeLogDirs'>): Generator<undefined, Topic[]> {
  const wanted = request.topics && new Map(request.topics.map(({ topic, partitions }) => [topic, new Set(partitions)]));
  const byTopic = new Map<string, Topic['partitions'][number][]>();
  let count = 0;
  for (const { topicName, partition: partitionIndex, highWatermark, log } of broker.replicas.partitions()) {
    if (++count % PARTITIONS_PER_STEP === 0) yield;
    if (wanted !== null && !wanted.get(topicName)?.has(partitionIndex)) continue;
    const offsetLag = Math.max(0, highWatermark - log.endOffset);
    const partition = { partitionIndex, partitionSize: log.bytes, offsetLag, isFutureKey: false };
    const partitions = byTopic.get(topicName);
    if (partitions === undefined) byTopic.set(topicName, [partition]);
    else partitions.push(partition);
  }
  return Array.from(byTopic, ([name, partitions]) => ({ name, partitions }));
}
