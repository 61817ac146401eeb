import type { ErrorCode, ProducerId } from '@moldau/core';
import type { RequestOf } from '@moldau/kafka-protocol';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { leaderPartition } from '../leader-partition.ts';

type Marker = RequestOf<'writeTxnMarkers'>['markers'][number];

/** The most markers appended per event-loop iteration. A small request can name thousands of partitions. */
export const MARKERS_PER_ITERATION = 500;

/** Writes markers to the partitions that this broker leads, and responds when each is committed or rejected. */
export function writeTxnMarkers(broker: ApiBroker): ApiHandler<'writeTxnMarkers'> {
  return apiHandler('writeTxnMarkers', (request, _context, reply) => {
    const writes: (() => void)[] = [];
    let completed = 0;
    const markers = request.markers.map((marker) => ({
      producerId: marker.producerId,
      topics: marker.topics.map(({ name, partitionIndexes }) => ({
        name,
        partitions: Array.from(new Set(partitionIndexes), (partitionIndex) => {
          const result = { partitionIndex, errorCode: 0 };
          const done = (errorCode: ErrorCode) => {
            result.errorCode = errorCode;
            if (++completed === writes.length) reply({ markers });
          };
          writes.push(() => write(broker, marker, name, partitionIndex, done));
          return result;
        }),
      })),
    }));
    const writeFrom = (first: number) => {
      const next = first + MARKERS_PER_ITERATION;
      for (const one of writes.slice(first, next)) one();
      if (next < writes.length) broker.timers.at(broker.clock.now(), () => writeFrom(next));
    };
    if (writes.length === 0) reply({ markers });
    else writeFrom(0);
  });
}

function write(
  broker: ApiBroker,
  marker: Marker,
  topic: string,
  index: number,
  done: (error: ErrorCode) => void,
): void {
  const partition = leaderPartition(broker, topic, index);
  if (typeof partition === 'number') return done(partition);
  const { producerEpoch, coordinatorEpoch, transactionVersion, transactionResult: committed } = marker;
  const ending = { producerId: marker.producerId as ProducerId, producerEpoch, coordinatorEpoch, transactionVersion };
  const { topicId, leaderEpoch } = partition;
  broker.transactions.markers.write({ ...ending, committed, topicId, partition: index, leaderEpoch }, done);
}
