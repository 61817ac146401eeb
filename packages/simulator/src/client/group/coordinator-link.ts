import { Errors, type Random } from '@moldau/core';
import type { ApiName, RequestInputOf, ResponseOf } from '@moldau/kafka-protocol';
import { type CallerPorts, KafkaCaller } from '../kafka-caller.ts';

export interface LinkPorts extends CallerPorts {
  readonly random: Random;
}

export type CoordinatorLinkOptions = { readonly brokers: readonly string[] } & (
  | { readonly group: string; readonly transactionalId?: undefined }
  | { readonly transactionalId: string }
);

/** The way to whoever coordinates a group, or the transactions of a producer. */
export class CoordinatorLink {
  readonly #ports: LinkPorts;
  readonly #options: CoordinatorLinkOptions;
  /** Any broker: it tells who coordinates. */
  #guide: KafkaCaller | undefined;
  #coordinator: KafkaCaller | undefined;
  #isLoading = false;

  constructor(ports: LinkPorts, options: CoordinatorLinkOptions) {
    this.#ports = ports;
    this.#options = options;
  }

  /** The last request has reached no coordinator, or one that is none any more. */
  get isLost(): boolean {
    return !this.#coordinator?.isOpen || this.#isLoading;
  }

  /** Undefined where there is no coordinator, or none that answers. */
  async ask<Name extends ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    version?: number,
  ): Promise<ResponseOf<Name> | undefined> {
    if (!this.#coordinator?.isOpen) this.#coordinator = await this.#find();
    const coordinator = this.#coordinator;
    return coordinator && (await answerOf(coordinator, name, request, version));
  }

  /** Also looks for another coordinator where that is the answer. */
  isFine(error: number): boolean {
    const isElsewhere = [Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE].some((code) => code === error);
    if (isElsewhere) this.hangUp();
    this.#isLoading = error === Errors.COORDINATOR_LOAD_IN_PROGRESS;
    return error === Errors.NONE;
  }

  hangUp(): void {
    this.#coordinator?.close();
    this.#coordinator = undefined;
  }

  close(): void {
    this.hangUp();
    this.#guide?.close();
    this.#guide = undefined;
  }

  async #find(): Promise<KafkaCaller | undefined> {
    const { brokers } = this.#options;
    if (!this.#guide?.isOpen)
      this.#guide = new KafkaCaller(this.#ports, brokers[this.#ports.random.integer(brokers.length)]!);
    const found = await answerOf(this.#guide, 'findCoordinator', sought(this.#options));
    const coordinator = found?.coordinators[0];
    if (coordinator?.errorCode !== Errors.NONE) {
      this.#guide?.close(); // another may know more
      return undefined;
    }
    return new KafkaCaller(this.#ports, `${coordinator.host}:${coordinator.port}`);
  }
}

function sought(options: CoordinatorLinkOptions): RequestInputOf<'findCoordinator'> {
  if (options.transactionalId === undefined) return { keyType: 0, coordinatorKeys: [options.group] };
  return { keyType: 1, coordinatorKeys: [options.transactionalId] };
}

function answerOf<Name extends ApiName>(
  caller: KafkaCaller,
  name: Name,
  request: RequestInputOf<Name>,
  version?: number,
): Promise<ResponseOf<Name> | undefined> {
  return new Promise((resolve) => caller.ask(name, request, resolve, version));
}
