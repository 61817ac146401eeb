import {
  type ByteStream,
  type Configuration,
  type DeadlineScheduler,
  type FrameMemory,
  type Instant,
  instantAfter,
  type Logger,
} from '@moldau/core';
import type { ListenerAuthenticator } from '@moldau/security';
import type { ConnectedClient } from '../requests/list-clients.ts';
import type { RequestPipeline } from '../requests/request-pipeline.ts';
import { newRequester } from '../requests/requester.ts';
import { KafkaConnection } from './kafka-connection.ts';

export interface ClientConnectionsOptions {
  readonly pipeline: RequestPipeline;
  readonly configuration: Configuration;
  readonly frames: FrameMemory;
  readonly scheduler: DeadlineScheduler;
  readonly logger: Logger;
}

/** Tracks all Kafka protocol connections, and closes those that are idle for `connections.max.idle.ms`. */
export class ClientConnections {
  readonly #options: ClientConnectionsOptions;
  readonly #connections = new Set<KafkaConnection>();

  constructor(options: ClientConnectionsOptions) {
    this.#options = options;
  }

  get size(): number {
    return this.#connections.size;
  }

  *clients(): Generator<ConnectedClient> {
    for (const { client } of this.#connections) yield client;
  }

  accept(stream: ByteStream, listener: string, logins?: ListenerAuthenticator): void {
    const { remoteAddress: address, localAddress, identity } = stream;
    const requester = newRequester('kafka', listener, { address, localAddress, identity });
    const { pipeline, configuration, frames, scheduler, logger } = this.#options;
    const connection: KafkaConnection = new KafkaConnection({
      stream,
      requester,
      pipeline,
      logins,
      maxRequestBytes: configuration['socket.request.max.bytes'],
      memory: frames,
      now: () => scheduler.now(),
      logger,
      onClosed: () => {
        this.#connections.delete(connection);
        stopWatching();
      },
    });
    this.#connections.add(connection);
    const stopWatching = this.#endWhenIdle(connection);
  }

  /** Closes every connection after flushing the responses that are already written. */
  end(): void {
    for (const connection of this.#connections) connection.end();
  }

  #endWhenIdle(connection: KafkaConnection): () => void {
    const { scheduler, configuration } = this.#options;
    const idleMs = configuration['connections.max.idle.ms'];
    if (idleMs < 0) return () => {};
    const watch = {
      expired: (now: Instant) => {
        const end = instantAfter(connection.idleSince ?? now, idleMs);
        if (end <= now) connection.end();
        else entry = scheduler.at(end, watch);
      },
    };
    let entry = scheduler.after(idleMs, watch);
    return () => scheduler.cancel(entry);
  }
}
