// Regression: leadership moves to another live broker while the SDK produces. With acks=0 no response reports that the
// old leader rejects records, so the producer kept losing them until its metadata was five minutes old.
import { Cluster } from '@moldau/client';
import { type Ports, sleep } from '@moldau/core';
import { ClusterWorld, SeededRandom } from '@moldau/simulator';
import { expect, test } from 'vitest';

const PAUSE_MS = 10;
const RECORDS = 400;
/** The records that were sent during the handover, or before the producer noticed it. */
const IN_FLIGHT_MAX = 50;

test.each([
  ['0', IN_FLIGHT_MAX],
  ['1', 0],
  ['all', 0],
] as const)('with acks=%s two leader changes lose at most %i records', async (acks, lostMax) => {
  const world = new ClusterWorld(new SeededRandom(1), { nodes: 3, voters: 3, settings: {} });
  const { scheduler, addresses: bootstrap } = world;
  world.startAll();
  await scheduler.runUntil(20_000, () => world.waitsFor === undefined);
  let stored: number | undefined;
  world.addClient().start((ports) => {
    void write(new Cluster({ bootstrap }, ports), ports, acks).then((count) => {
      stored = count;
    });
  });
  await scheduler.runUntil(60_000, () => stored !== undefined);
  expect(stored).toBeGreaterThanOrEqual(RECORDS - lostMax);
  expect(stored).toBeLessThanOrEqual(RECORDS);
});

/** Produces while leadership moves away and back. Resolves to the final number of records in the log. */
async function write(cluster: Cluster, ports: Ports, acks: '0' | '1' | 'all'): Promise<number> {
  const { admin } = cluster;
  await admin.createTopic({ name: 'web', assignment: [[1, 2, 3]] });
  const producer = cluster.producer({ acks });
  for (let sent = 0; sent < RECORDS; sent++) {
    producer.enqueue({ topic: 'web', value: `${sent}` });
    if (sent === RECORDS / 4) void moveLeader(cluster, [2, 3, 1]);
    if (sent === RECORDS / 2) void moveLeader(cluster, [1, 2, 3]);
    await sleep(ports, PAUSE_MS);
  }
  await producer.close();
  await sleep(ports, 1000);
  const [end] = await admin.listOffsets([{ topic: 'web', partition: 0, at: 'end' }]);
  return end!.offset;
}

/** Makes the first of the replicas the leader. */
async function moveLeader({ admin }: Cluster, replicas: readonly number[]): Promise<void> {
  await admin.alterPartitionReassignments([{ topic: 'web', partition: 0, replicas }]);
  await admin.electLeaders({ partitions: [{ topic: 'web', partition: 0 }] });
}
