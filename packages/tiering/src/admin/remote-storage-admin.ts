import { Errors, errorFields, type StreamAcceptor } from '@moldau/core';
import { type Method, methods, serveUnary } from '@moldau/rpc';
import { RemoteError } from '../remote-error.ts';
import type { TieredStorage } from '../tiered-storage.ts';
import { checkPartition } from './check-partition.ts';
import { describeStorage } from './describe-storage.ts';
import { listStoredTopics } from './list-stored-topics.ts';
import { purgePrefix } from './purge-prefix.ts';
import { restoreTopic } from './restore-topic.ts';

type Methods = typeof methods.RemoteStorage;
export type StorageMethodName = keyof Methods;
export type StorageRequest<Name extends StorageMethodName> = ReturnType<Methods[Name]['request']['decode']>;
type StorageResponse<Name extends StorageMethodName> = ReturnType<Methods[Name]['response']['decode']>;

type Handlers = {
  readonly [Name in StorageMethodName]: (
    storage: TieredStorage,
    request: StorageRequest<Name>,
    requestId: Buffer,
  ) => Promise<Partial<StorageResponse<Name>>>;
};

const handlers: Handlers = {
  DescribeStorage: describeStorage,
  ListStoredTopics: async ({ tier }) => ({ topics: await listStoredTopics(tier) }),
  CheckStoredPartition: ({ tier }, request) => checkPartition(tier, request),
  RestoreTopic: ({ tier }, request, requestId) => restoreTopic(tier, request, requestId),
  PurgePrefix: ({ tier }, { remoteId }) => purgePrefix(tier, remoteId),
};

/** Serves `moldau.client.v1.RemoteStorage`. */
export class RemoteStorageAdmin {
  readonly #storage: TieredStorage;

  constructor(storage: TieredStorage) {
    this.#storage = storage;
  }

  /** Serves a call that the broker has authorized, and never rejects. `requestId` is the same for a client's retries. */
  async serve<Name extends StorageMethodName>(
    name: Name,
    request: StorageRequest<Name>,
    requestId: Buffer = Buffer.alloc(0),
  ): Promise<StorageResponse<Name>> {
    const { response } = methods.RemoteStorage[name] as unknown as Method<unknown, StorageResponse<Name>>;
    const { logger, nodeId, objectStore } = this.#storage.tier.host;
    const failed = (error: number, message: string) => ({ ...response.create(), error, message });
    if (objectStore === undefined && name !== 'DescribeStorage')
      return failed(Errors.INVALID_CONFIG, `broker ${nodeId} has no object store; set remote.log.storage.url`);
    try {
      return response.create(await handlers[name](this.#storage, request, requestId));
    } catch (error) {
      if (error instanceof RemoteError) return failed(error.code, error.message);
      logger.error(`${name} failed with an internal error`, { ...errorFields(error) });
      return failed(Errors.UNKNOWN_SERVER_ERROR, `broker ${nodeId} has failed; see its log`);
    }
  }

  /** Reports this broker's own state to the broker that a client has called. */
  peerService(): [path: string, acceptor: StreamAcceptor] {
    const method = methods.RemoteStorage.DescribeStorage;
    const serve = serveUnary(method, async (_request, _peer, reply) =>
      reply(await this.serve('DescribeStorage', { ownOnly: true })),
    );
    return [method.path, serve];
  }
}
