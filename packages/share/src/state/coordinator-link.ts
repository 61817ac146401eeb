import type { ShareOperation, ShareResult } from '@moldau/coordinator';
import { Errors, type Instant, NO_LEADER, type NodeId, type StreamAcceptor } from '@moldau/core';
import { peerAddress } from '@moldau/metadata';
import { type messages, methods, openStream, serveStream, type TypedStream } from '@moldau/rpc';
import type { ShareHost } from '../share-host.ts';

type Done = (results: readonly ShareResult[] | undefined) => void;

interface Call {
  readonly groupId: string;
  readonly coordinator: NodeId;
  finish: Done;
}

/** How long a response may take beyond the coordinator's own timeout. */
const TRANSIT_MS = 1000;

/** Carries the calls of partition leaders to group coordinators, over one stream to each broker. */
export class CoordinatorLink {
  readonly #host: ShareHost;
  readonly #streams = new Map<NodeId, TypedStream<messages.peer.ShareStateRequest>>();
  /** The calls to other brokers that have no response yet, by number. */
  readonly #calls = new Map<number, Call>();
  #lastNumber = 0;

  constructor(host: ShareHost) {
    this.#host = host;
  }

  /** Calls `done` once, with undefined if the outcome is unknown. */
  call(groupId: string, operations: readonly ShareOperation[], done: Done): void {
    const { nodeId, groups, scheduler, configuration } = this.#host;
    const coordinator = groups.coordinatorOf(groupId);
    if (coordinator === nodeId)
      return groups.storeState(groupId, operations, (reply) => done(typeof reply === 'number' ? undefined : reply));
    const stream = coordinator === NO_LEADER ? undefined : (this.#streams.get(coordinator) ?? this.#open(coordinator));
    if (stream === undefined) return done(undefined);
    const number = ++this.#lastNumber;
    const until = (scheduler.now() + configuration['offsets.commit.timeout.ms'] + TRANSIT_MS) as Instant;
    const timeout = scheduler.at(until, { expired: () => this.#disconnect(coordinator) });
    const finish: Done = (results) => {
      this.#calls.delete(number);
      scheduler.cancel(timeout);
      done(results);
    };
    this.#calls.set(number, { groupId, coordinator, finish });
    stream.send({ number, groupId, operations: operations as readonly messages.peer.ShareOperation[] });
  }

  /** Gives up the calls whose group has moved, because a dead coordinator would let them time out. */
  coordinatorsChanged(): void {
    for (const { groupId, coordinator, finish } of [...this.#calls.values()])
      if (this.#host.groups.coordinatorOf(groupId) !== coordinator) finish(undefined);
  }

  /** Closes the streams. The next call opens one again. */
  disconnect(): void {
    for (const coordinator of [...this.#streams.keys()]) this.#disconnect(coordinator);
  }

  /** Serves the calls of other brokers. */
  readonly accept: StreamAcceptor = serveStream(methods.Shares.State, (stream) => {
    let isOpen = true;
    return {
      message: ({ number, groupId, operations }) =>
        this.#host.groups.storeState(groupId, operations as unknown as ShareOperation[], (reply) => {
          if (!isOpen) return;
          if (typeof reply === 'number') return void stream.send({ number, error: reply, results: [] });
          const results = reply.map((result) => ({ stateId: '', writerEpoch: 0, progress: undefined, ...result }));
          stream.send({ number, error: Errors.NONE, results });
        }),
      ended: () => stream.end(),
      closed: () => {
        isOpen = false;
      },
    };
  });

  #open(coordinator: NodeId): TypedStream<messages.peer.ShareStateRequest> | undefined {
    const { image, transport } = this.#host;
    const address = peerAddress(image.brokers.get(coordinator));
    if (address === undefined) return undefined;
    const stream = openStream(transport, address, methods.Shares.State, 'control', {
      message: ({ number, error, results }) =>
        this.#calls.get(number)?.finish(error === Errors.NONE ? (results as unknown as ShareResult[]) : undefined),
      closed: () => {
        if (this.#streams.get(coordinator) === stream) this.#disconnect(coordinator);
      },
    });
    this.#streams.set(coordinator, stream);
    return stream;
  }

  #disconnect(coordinator: NodeId): void {
    const stream = this.#streams.get(coordinator);
    this.#streams.delete(coordinator);
    stream?.cancel();
    for (const call of [...this.#calls.values()]) if (call.coordinator === coordinator) call.finish(undefined);
  }
}
