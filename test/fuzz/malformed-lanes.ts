import { connect } from 'node:net';
import { type Timestamp, type Uuid, uuidToBytes } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { methods, openStream } from '@moldau/rpc';
import { GrpcTransport } from '@moldau/rpc/grpc';
import type { SeededRandom } from '@moldau/simulator';
import { FrameKind, frameHeader, LANE_PREFACE } from '../../packages/rpc/src/lane/lane-format.ts';
import { damage } from '../kit/protocol/mutations.ts';
import { within } from '../kit/until.ts';
import { prepare } from './bombard.ts';

const { Data, Lanes } = methods;

/**
 * Opens lanes with valid tickets, and sends one malformed frame or message in each. Returns how many got a response,
 * and how many the node closed with an error.
 */
export async function sendInLanes(port: number, random: SeededRandom, lanes: number) {
  const requests = validRequests(uuidToBytes((await prepare(port)).topics[0]!.topicId as Uuid));
  const transport = new GrpcTransport();
  const tally = { responded: 0, failed: 0 };
  for (let left = lanes; left > 0; left--) {
    const { method, message } = requests[left % requests.length]!;
    const bytes = random.chance(0.3)
      ? damage(random, framed(message), message)
      : framed(damage(random, message, message));
    const outcome = await within('the end of a lane', send(transport, port, method, bytes));
    if (outcome !== undefined) tally[outcome]++;
  }
  transport.close();
  return tally;
}

function validRequests(topicId: Buffer) {
  const records = encodeBatch({
    records: [{ timestamp: Date.now() as Timestamp, key: null, value: Buffer.from('tea') }],
  });
  const produce = { correlation: 1, acks: 1, timeoutMs: 1000, transactionalId: '' };
  const fetch = { correlation: 1, maxWaitMs: 0, minBytes: 0, maxBytes: 1000, readCommitted: false, rack: '' };
  const from = { topicId, partition: 0, leaderEpoch: -1, fetchOffset: 0, lastFetchedEpoch: -1, maxBytes: 1000 };
  return [
    {
      method: Data.Produce.path,
      message: Data.Produce.request.encode({ ...produce, partitions: [{ topicId, partition: 0, records }] }),
    },
    { method: Data.Fetch.path, message: Data.Fetch.request.encode({ ...fetch, partitions: [from] }) },
  ];
}

function framed(message: Buffer): Buffer {
  return Buffer.concat([frameHeader(FrameKind.message, message.length), message]);
}

/** A truncated frame, or a fetch that waits, gets no response within this time. */
const RESPONSE_TIMEOUT_MS = 100;

function send(transport: GrpcTransport, port: number, method: string, bytes: Buffer) {
  return new Promise<'responded' | 'failed' | undefined>((resolve) => {
    let receivedBytes = 0;
    const call = openStream(transport, `127.0.0.1:${port}`, Lanes.Open, 'data', {
      message({ ticket }) {
        const socket = connect({ port, host: '127.0.0.1' });
        socket.on('error', () => {}); // only the end of the call matters
        socket.setTimeout(RESPONSE_TIMEOUT_MS, () => socket.destroy());
        socket.on('data', (chunk: Buffer) => {
          receivedBytes += chunk.length;
          if (receivedBytes > LANE_PREFACE.length) socket.destroy();
        });
        socket.write(Buffer.concat([Buffer.from(LANE_PREFACE), ticket, bytes]));
      },
      closed: ({ kind }) =>
        resolve(kind === 'failed' ? kind : receivedBytes > LANE_PREFACE.length ? 'responded' : undefined),
    });
    call.send({ method });
  });
}
