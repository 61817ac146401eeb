import { Errors, errorInfo, MoldauError } from '@moldau/core';
import { type Method, methods, type Sendable } from '@moldau/rpc';
import type { ClientParts } from '../client-parts.ts';
import { neededRight } from '../needed-right.ts';
import { askBroker } from './ask-broker.ts';
import { addressOf } from './cluster-view.ts';

const IMPATIENCE_MS = 500;

/** Errors that say: another broker coordinates it now, or will soon. */
const elsewhere: readonly number[] = [Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE];

/** The broker that keeps a group, or the transactions of a producer. It changes as leaders do. */
export class Coordinator {
  readonly kind: 'group' | 'transactional id';
  /** Of the group, or the transactional id. */
  readonly name: string;
  readonly #parts: ClientParts;
  #address: Promise<string> | undefined;

  constructor(kind: Coordinator['kind'], name: string, parts: ClientParts) {
    this.kind = kind;
    this.name = name;
    this.#parts = parts;
  }

  /** Of this client. */
  get principal(): string | undefined {
    return this.#parts.brokers.principal;
  }

  /** Rejects with a MoldauError. */
  address(): Promise<string> {
    this.#address ??= this.#find().catch((error) => {
      this.forget();
      throw error;
    });
    return this.#address;
  }

  /** It is gone, or no coordinator any more. */
  forget(): void {
    this.#address = undefined;
  }

  isElsewhere(error: number): boolean {
    return elsewhere.includes(error);
  }

  /** Asks it once; who asks again finds the new one. */
  async ask<Request, Response extends { readonly error: number }>(
    method: Method<Request, Response>,
    request: Sendable<Request>,
    timeoutMs: number,
  ): Promise<Response> {
    const address = await this.address();
    try {
      const { response } = await askBroker(this.#parts.brokers, method, request, { address, timeoutMs });
      if (this.isElsewhere(response.error)) this.forget();
      return response;
    } catch (error) {
      this.forget();
      throw error;
    }
  }

  async #find(): Promise<string> {
    const { brokers, configuration } = this.#parts;
    const names = [this.name];
    const request =
      this.kind === 'group' ? { groups: names, transactionalIds: [] } : { groups: [], transactionalIds: names };
    const { response } = await askBroker(brokers, methods.Groups.FindCoordinators, request, {
      timeoutMs: configuration['default.api.timeout.ms'],
      impatienceMs: IMPATIENCE_MS,
      inTurn: true, // the one that answered last may be cut off, and name a coordinator that is gone
      again: ({ coordinators }) => errorInfo(coordinators[0]?.error ?? Errors.COORDINATOR_NOT_AVAILABLE).retriable,
    });
    // Brokers of a version before transactions know none.
    const { error, host, port } = response.coordinators[0] ?? { error: Errors.UNSUPPORTED_VERSION, host: '', port: 0 };
    if (error === Errors.INVALID_GROUP_ID || error === Errors.INVALID_REQUEST)
      throw new MoldauError(errorInfo(error).name, response.coordinators[0]!.message || `the ${this.kind}`);
    if (error !== Errors.NONE)
      throw new MoldauError(
        errorInfo(error).name,
        `the coordinator of ${this.kind} ${this.name}`,
        neededRight(error, ['READ', 'group', this.name], ['WRITE', 'transactional id', this.name], this),
      );
    return addressOf(host, port);
  }
}
