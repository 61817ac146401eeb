import type { MessageStream, StreamEnd, Traffic, Transport } from '@moldau/core';
import { call, historyPath, messages, methods } from '@moldau/rpc';
import type { ClientPorts } from '../client-ports.ts';

type History = Pick<messages.client.MetadataResponse, 'clusterId' | 'recoveredAt' | 'recoveryId'>;

const { Admin, Data, Groups, Membership, Operations, Queues, Transactions } = methods;
const brokerPaths: ReadonlySet<string> = new Set(
  [Admin, Data, Groups, Membership, Operations, Queues, Transactions].flatMap((service) =>
    Object.values<{ readonly path: string }>(service).map(({ path }) => path),
  ),
);
const streamingPaths: ReadonlySet<string> = new Set([
  Data.Produce.path,
  Data.Fetch.path,
  Membership.Member.path,
  Queues.Member.path,
  Queues.Consume.path,
]);
const PROBE_TIMEOUT_MS = 2000;

/**
 * Keeps a client in the newest history of its cluster that it has seen (R35). After `moldau quorum recover`, the lost
 * machines may return and serve the former history under the same cluster id, where every write would be lost. So once
 * a Metadata response names a recovery, all calls use that recovery's method paths, which those machines do not serve.
 */
export class HistoryTransport implements Transport {
  readonly #ports: Pick<ClientPorts, 'transport' | 'clock' | 'timers'>;
  readonly #streams = new Set<MessageStream>();
  /** The brokers of this history whose version serves only the plain paths. */
  readonly #olderBrokers = new Set<string>();
  #history: History = { clusterId: '', recoveredAt: 0, recoveryId: '' };

  constructor(ports: Pick<ClientPorts, 'transport' | 'clock' | 'timers'>) {
    this.#ports = ports;
  }

  open(address: string, path: string, traffic: Traffic): MessageStream {
    const { recoveryId } = this.#history;
    const isGuarded = recoveryId !== '' && brokerPaths.has(path) && !this.#olderBrokers.has(address);
    const stream = this.#ports.transport.open(address, isGuarded ? historyPath(path, recoveryId) : path, traffic);
    if (streamingPaths.has(path)) this.#streams.add(stream);
    else if (!isGuarded) return stream;
    // Only the end of the stream is intercepted, so that its messages cost nothing more.
    const receive = stream.receive.bind(stream);
    stream.receive = (handler) =>
      receive({
        ...handler,
        closed: (end) => {
          this.#streams.delete(stream);
          if (!isGuarded || end.kind !== 'unimplemented') return handler.closed(end);
          this.#probe(address, recoveryId, (cause) => handler.closed(cause ?? end));
        },
      });
    return stream;
  }

  /**
   * Checks a Metadata response. Returns the error that replaces it if it comes from a former history. If it comes from a
   * newer one, the client follows, and cancels the streams that may lead to the machines that were given up.
   */
  check(address: string, { clusterId, recoveredAt, recoveryId }: History): StreamEnd | undefined {
    const known = this.#history;
    if (clusterId === known.clusterId && recoveredAt < known.recoveredAt) {
      const recovery = `the quorum recovery of ${new Date(known.recoveredAt).toISOString()}`;
      const remedy = 'stop that node, or restart this client if its data is the one to keep';
      return { kind: 'unreachable', message: `${address} has data from before ${recovery}; ${remedy}` };
    }
    if (recoveredAt !== known.recoveredAt) {
      this.#olderBrokers.clear();
      for (const stream of [...this.#streams]) stream.cancel();
    }
    if (recoveredAt !== known.recoveredAt || known.recoveryId === '')
      this.#history = { clusterId, recoveredAt, recoveryId };
    return undefined;
  }

  /** Finds out why a broker does not serve a history path. `done` gets undefined if the broker lacks the method itself. */
  #probe(address: string, recoveryId: string, done: (cause: StreamEnd | undefined) => void): void {
    const { transport, clock, timers } = this.#ports;
    const request = messages.client.MetadataRequest.create({});
    const options = { clock, timers, timeoutMs: PROBE_TIMEOUT_MS };
    call(transport, address, Admin.Metadata, request, options, (_error, response) => {
      if (response?.recoveryId === recoveryId) return done(undefined);
      const former = response && this.check(address, response);
      if (response?.recoveryId === '' && former === undefined) this.#olderBrokers.add(address);
      done(former ?? { kind: 'unreachable', message: `${address} does not serve the history ${recoveryId}` });
    });
  }
}
