import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import type { Instant, MessageStream, Ports, StreamHandler, Timestamp } from '@moldau/core';
import { SeededRandom } from '../../../packages/simulator/src/kernel/seeded-random.ts';
import { SOURCE_BROKERS, SourceCluster } from '../../../packages/simulator/src/source/source-cluster.ts';
import { SourceConnection } from '../../../packages/simulator/src/source/source-connection.ts';

/** With the last of each choice, one broker leads all partitions and sets no limit of its own on a response. */
class LastChoice extends SeededRandom {
  override pick<Item>(items: readonly Item[]): Item {
    return items.at(-1)!;
  }
}

const ports: Pick<Ports, 'clock' | 'timers'> = {
  clock: { now: () => performance.now() as Instant, wall: () => Date.now() as Timestamp },
  timers: {
    at(deadline, callback) {
      const timeout = setTimeout(callback, deadline - performance.now());
      return { cancel: () => clearTimeout(timeout) };
    },
  },
};

/** Serves the simulator's scripted source on loopback. */
export async function startScriptedBroker() {
  const source = new SourceCluster('ids', new LastChoice(1));
  const server = createServer(
    (socket) => new SourceConnection(streamOf(socket), ports, source, SOURCE_BROKERS.at(-1)!),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const bootstrap = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  source.addresses.push(...SOURCE_BROKERS.map(() => bootstrap));
  return { source, bootstrap, stop: () => void server.close() };
}

/** The parts of a stream that the source uses. */
function streamOf(socket: Socket): MessageStream {
  const receive = (handler: StreamHandler) => void socket.on('data', (bytes: Buffer) => handler.message(bytes));
  return { receive, send: (bytes: Buffer) => socket.write(bytes) } as unknown as MessageStream;
}
