import { Errors, type Random } from '@moldau/core';
import type { ApiName, RequestInputOf, ResponseOf } from '@moldau/kafka-protocol';
import { type ConnectionPorts, KafkaConnection } from '../kafka-connection.ts';

export interface LinkPorts extends ConnectionPorts {
  readonly random: Random;
}

export type CoordinatorLinkOptions = { readonly brokers: readonly string[] } & (
  | { readonly group: string; readonly transactionalId?: undefined }
  | { readonly transactionalId: string }
);

/** A connection to the coordinator of a group or of a transactional id. */
export class CoordinatorLink {
  readonly #ports: LinkPorts;
  readonly #options: CoordinatorLinkOptions;
  /** A connection to any broker, for FindCoordinator requests. */
  #bootstrap: KafkaConnection | undefined;
  #coordinator: KafkaConnection | undefined;
  #isLoading = false;

  constructor(ports: LinkPorts, options: CoordinatorLinkOptions) {
    this.#ports = ports;
    this.#options = options;
  }

  /** Whether the last request failed because the coordinator is unreachable, has moved or is still loading. */
  get isLost(): boolean {
    return !this.#coordinator?.isOpen || this.#isLoading;
  }

  /** Resolves to undefined if there is no coordinator or it does not respond. */
  async send<Name extends ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    version?: number,
  ): Promise<ResponseOf<Name> | undefined> {
    if (!this.#coordinator?.isOpen) this.#coordinator = await this.#find();
    const coordinator = this.#coordinator;
    return coordinator && (await coordinator.request(name, request, version));
  }

  /** Returns whether the code is NONE. Disconnects if the error says that the coordinator has moved. */
  handleErrorCode(error: number): boolean {
    const isElsewhere = [Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE].some((code) => code === error);
    if (isElsewhere) this.disconnect();
    this.#isLoading = error === Errors.COORDINATOR_LOAD_IN_PROGRESS;
    return error === Errors.NONE;
  }

  disconnect(): void {
    this.#coordinator?.close();
    this.#coordinator = undefined;
  }

  close(): void {
    this.disconnect();
    this.#bootstrap?.close();
    this.#bootstrap = undefined;
  }

  async #find(): Promise<KafkaConnection | undefined> {
    const { brokers } = this.#options;
    if (!this.#bootstrap?.isOpen)
      this.#bootstrap = new KafkaConnection(this.#ports, brokers[this.#ports.random.integer(brokers.length)]!);
    const found = await this.#bootstrap.request('findCoordinator', findCoordinatorRequest(this.#options));
    const coordinator = found?.coordinators[0];
    if (coordinator?.errorCode !== Errors.NONE) {
      this.#bootstrap?.close(); // another broker may have newer metadata
      return undefined;
    }
    return new KafkaConnection(this.#ports, `${coordinator.host}:${coordinator.port}`);
  }
}

function findCoordinatorRequest(options: CoordinatorLinkOptions): RequestInputOf<'findCoordinator'> {
  if (options.transactionalId === undefined) return { keyType: 0, coordinatorKeys: [options.group] };
  return { keyType: 1, coordinatorKeys: [options.transactionalId] };
}
