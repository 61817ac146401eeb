import { Errors, type NodeId } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import { describe, expect, test } from 'vitest';
import { ScenarioCluster } from '../testing/scenario-cluster.ts';

type Respond = (response: messages.peer.AlterPartitionResponse | undefined) => void;
type Attempt = { readonly request: messages.peer.AlterPartitionRequest; readonly respond: Respond };

/** Broker 1 leads with ISR [1, 2] and proposes to add broker 3. The test decides the outcome of each attempt. */
function joining(): { cluster: ScenarioCluster; attempts: Attempt[] } {
  const cluster = new ScenarioCluster();
  const attempts: Attempt[] = [];
  cluster.elect(1);
  cluster.alterPartition = (request, respond) => attempts.push({ request, respond });
  cluster.change({ isr: [1, 2] as NodeId[] });
  cluster.run(150);
  return { cluster, attempts };
}

function proposed({ request }: Attempt): number[] {
  return request.partitions[0]!.isr.map(({ brokerId }) => brokerId);
}

/** Sends a record that broker 3 does not get. It is acknowledged only if the leader does not wait for broker 3. */
function sendWithout3(cluster: ScenarioCluster) {
  cluster.broker(3).log.held = true;
  const sent = cluster.broker(1).send('a');
  cluster.run(50);
  return sent;
}

describe('a replica that is being added to the ISR', () => {
  test('holds back the high watermark from the moment it is proposed', () => {
    const { cluster, attempts } = joining();
    expect(proposed(attempts[0]!)).toEqual([1, 2, 3]);
    const sent = sendWithout3(cluster);
    expect(sent.error).toBeUndefined();
  });

  test('leaves the maximal ISR when the only attempt is rejected', () => {
    const { cluster, attempts } = joining();
    const sent = sendWithout3(cluster);
    const [{ respond }] = attempts as [Attempt];
    respond({ error: 0, leaderId: 0, partitions: [rejection(Errors.INELIGIBLE_REPLICA)] });
    cluster.run(50);
    expect(sent.error).toBe(Errors.NONE);
  });

  test('stays in the maximal ISR while a lost attempt may succeed, until the committed ISR is confirmed', () => {
    const { cluster, attempts } = joining();
    const sent = sendWithout3(cluster);
    attempts[0]!.respond(undefined); // The request or its response was lost.
    cluster.run(150);
    expect(proposed(attempts[1]!)).toEqual([1, 2, 3]);
    attempts[1]!.respond({ error: 0, leaderId: 0, partitions: [rejection(Errors.INELIGIBLE_REPLICA)] });
    cluster.run(150);
    expect(proposed(attempts[2]!)).toEqual([1, 2]);
    expect(sent.error).toBeUndefined();

    attempts[2]!.respond(cluster.decide(attempts[2]!.request));
    cluster.run(50);
    expect(sent.error).toBe(Errors.NONE);
    const late = cluster.decide(attempts[0]!.request); // The lost request arrives late.
    expect(late.partitions[0]!.error).toBe(Errors.INVALID_UPDATE_VERSION);
  });

  test('joins the ISR if the lost attempt succeeded, whatever the response to the retry', () => {
    const { cluster, attempts } = joining();
    cluster.broker(1).deaf = true; // The metadata update is delayed.
    cluster.decide(attempts[0]!.request);
    attempts[0]!.respond(undefined);
    const sent = sendWithout3(cluster);
    cluster.run(100);
    attempts[1]!.respond(cluster.decide(attempts[1]!.request));
    cluster.run(100);
    expect(cluster.registration.isr).toEqual([1, 2, 3]);
    expect(sent.error).toBeUndefined();
    cluster.broker(1).deaf = false;
    cluster.broker(1).listen();
    cluster.run(50);
    expect(sent.error).toBeUndefined();
    cluster.broker(3).log.release();
    cluster.run(50);
    expect(sent.error).toBe(Errors.NONE);
  });
});

function rejection(error: number): messages.peer.ProposalResult {
  return { error, leader: 0, leaderEpoch: 0, partitionEpoch: 0, isr: [] };
}
