import { Errors, type StreamEnd, type Uuid, uuidFromBytes } from '@moldau/core';
import { type Script, ScriptedBrokers } from '@moldau/kafka-client/testing';
import type { ApiName, RequestOf } from '@moldau/kafka-protocol';
import type { Method, TypedStream } from '@moldau/rpc';
import { KafkaTransport } from '../kafka-transport.ts';
import type { ConnectionFault } from '../transport-parts.ts';

export const [BROKER_1, BROKER_2, BROKER_3] = ['broker1:9092', 'broker2:9092', 'broker3:9092'];
export const IDLE_MS = 60_000;

/** Both results of a stream, as the SDK sees them. */
export interface ObservedStream<Request, Response> extends Pick<TypedStream<Request>, 'end' | 'cancel'> {
  /** Fields that are left out have their defaults. */
  send(request: Partial<Request>): boolean;
  /** Lets virtual time pass until the next response. Rejects with the end of the stream if that comes first. */
  next(): Promise<Response>;
  /** Lets virtual time pass until the stream ends. */
  ended(): Promise<StreamEnd>;
}

/** A transport over three scripted brokers. */
export class ScriptedTransport {
  readonly brokers: ScriptedBrokers;
  readonly faults: ConnectionFault[] = [];
  readonly transport: KafkaTransport;

  constructor(script: Script = {}) {
    this.brokers = new ScriptedBrokers({ metadata: () => metadataWith([]), ...script });
    this.transport = new KafkaTransport(this.brokers.ports, {
      settings: { bootstrapServers: [BROKER_1], requestTimeoutMs: 30_000 },
      idleMs: IDLE_MS,
      metadataMaxAgeMs: 30_000,
      onFault: (fault) => void this.faults.push(fault),
    });
  }

  open<Request, Response>(method: Method<Request, Response>, address = BROKER_1): ObservedStream<Request, Response> {
    const responses: Response[] = [];
    const closed = Promise.withResolvers<StreamEnd>();
    let arrived = Promise.withResolvers<void>();
    const message = (response: Response) => {
      responses.push(response);
      arrived.resolve();
      arrived = Promise.withResolvers();
    };
    const stream = this.transport.openTyped(address, method, { message, closed: closed.resolve });
    const defaults = method.request.decode(Buffer.alloc(0));
    return {
      ...stream,
      send: (request) => stream.send({ ...defaults, ...request } as never),
      next: async () => {
        if (responses.length === 0) await this.brokers.run(Promise.race([arrived.promise, closed.promise]));
        return responses.shift() ?? Promise.reject(await closed.promise);
      },
      ended: () => this.brokers.run(closed.promise),
    };
  }

  call<Request, Response>(method: Method<Request, Response>, request: Partial<NoInfer<Request>>, address = BROKER_1) {
    const stream = this.open(method, address);
    stream.send(request);
    return stream.next();
  }

  sleep(ms: number): Promise<void> {
    return this.brokers.run(new Promise((resolve) => this.brokers.time.after(ms, resolve)));
  }

  received<Name extends ApiName>(name: Name) {
    const requests = this.brokers.received.filter(({ api }) => api === name);
    return requests.map((each) => ({ ...each, request: each.request as RequestOf<Name> }));
  }
}

export function idBytes(number: number): Buffer {
  return Buffer.alloc(16, number);
}

export function topicId(number: number): Uuid {
  return uuidFromBytes(idBytes(number));
}

/** A topic with one partition for each leader epoch. It does not exist if `id` is 0. */
export function topicMetadata(name: string, id: number, leaderEpochs: readonly number[] = [0]) {
  const partitions = leaderEpochs.map((leaderEpoch, partitionIndex) => {
    return { errorCode: Errors.NONE, partitionIndex, leaderId: 1, leaderEpoch, replicaNodes: [1], isrNodes: [1] };
  });
  if (id === 0) return { errorCode: Errors.UNKNOWN_TOPIC_OR_PARTITION as number, name, partitions: [] };
  return { errorCode: Errors.NONE as number, name, topicId: topicId(id), partitions };
}

export function metadataWith(topics: readonly ReturnType<typeof topicMetadata>[]) {
  const brokers = [1, 2, 3].map((nodeId) => ({ nodeId, host: `broker${nodeId}`, port: 9092 }));
  return { clusterId: 'first', controllerId: 2, brokers, topics };
}
