import type { Uuid } from '@moldau/core';
import { expect, test } from 'vitest';
import { allocateProducerIds } from './producer-id-control.ts';
import { ControllerHarness } from './testing/controller-harness.ts';

test("the producer ids of two clusters are far from each other's and from Kafka's", () => {
  const cluster = new ControllerHarness();
  cluster.start(1);
  const request = { brokerId: 1, brokerEpoch: cluster.image.brokers.values().next().value!.epoch };
  const firstOf = (clusterId: string) => {
    const [record] = allocateProducerIds(request, cluster.image, clusterId as Uuid).records;
    return record?.type === 'ProducerIdsRecord' ? record.nextProducerId : 0;
  };
  const [one, other] = [firstOf('MkU3OEVBNTcwNTJENDM2Qg'), firstOf('MkU3OEVBNTcwNTJENDM2Qw')];
  expect(Math.min(one, other, Math.abs(one - other))).toBeGreaterThan(1e11);
});
