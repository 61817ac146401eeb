import { Errors, errorInfo, joinAddress, MoldauError } from '@moldau/core';
import { type Method, messages, methods, type Sendable } from '@moldau/rpc';
import type { ClientParts } from '../client-parts.ts';
import { permissionHint } from '../required-permission.ts';
import { callBroker } from './call-broker.ts';

const HEDGE_AFTER_MS = 500;

/** Errors after which the client must look up the coordinator again. */
const coordinatorMovedErrors: readonly number[] = [Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE];

/**
 * Finds and calls the coordinator of a group or transactional id. The coordinator is the leader of a partition of an
 * internal topic, so it can change.
 */
export class Coordinator {
  readonly kind: 'group' | 'transactional id';
  /** The group id or transactional id. */
  readonly name: string;
  readonly #parts: ClientParts;
  #address: Promise<string> | undefined;
  /** The address that the last lookup found. A new lookup happens only after that coordinator has failed. */
  #lastFound: string | undefined;
  #hasTooFewBrokers = false;

  constructor(kind: Coordinator['kind'], name: string, parts: ClientParts) {
    this.kind = kind;
    this.name = name;
    this.#parts = parts;
  }

  /** This client's principal. */
  get principal(): string | undefined {
    return this.#parts.brokers.principal;
  }

  /** Whether the last lookup failed because the internal topic's replication factor exceeds the number of brokers. */
  get hasTooFewBrokers(): boolean {
    return this.#hasTooFewBrokers;
  }

  /** The cached address, or the result of a new FindCoordinator request. Rejects with a MoldauError. */
  address(): Promise<string> {
    this.#address ??= this.#find().catch((error) => {
      this.forget();
      throw error;
    });
    return this.#address;
  }

  /** Drops the cached address, because that broker is unavailable or no longer the coordinator. */
  forget(): void {
    this.#address = undefined;
  }

  hasMoved(error: number): boolean {
    return coordinatorMovedErrors.includes(error);
  }

  /** Sends one request. If the coordinator has moved or is unavailable, the next call looks it up again. */
  async call<Request, Response extends { readonly error: number }>(
    method: Method<Request, Response>,
    request: Sendable<Request>,
    timeoutMs: number,
  ): Promise<Response> {
    const address = await this.address();
    try {
      const { response } = await callBroker(this.#parts.brokers, method, request, { address, timeoutMs });
      if (this.hasMoved(response.error)) this.forget();
      return response;
    } catch (error) {
      this.forget();
      throw error;
    }
  }

  async #find(): Promise<string> {
    const { brokers, configuration } = this.#parts;
    this.#hasTooFewBrokers = false;
    const { response } = await callBroker(brokers, methods.Groups.FindCoordinators, this.#findRequest, {
      timeoutMs: configuration['default.api.timeout.ms'],
      hedgeAfterMs: HEDGE_AFTER_MS,
      roundRobin: true, // The broker that responded last may be cut off, and name a stale coordinator.
      again: ({ coordinators }) => errorInfo(coordinators[0]?.error ?? Errors.COORDINATOR_NOT_AVAILABLE).retriable,
    });
    // A broker that is too old to support transactions returns no entry for a transactional id.
    const { error, host, port, message, tooFewBrokers } =
      response.coordinators[0] ?? messages.client.Coordinator.create({ error: Errors.UNSUPPORTED_VERSION });
    if (error === Errors.INVALID_GROUP_ID || error === Errors.INVALID_REQUEST)
      throw new MoldauError(errorInfo(error).name, message || `looking up the coordinator of the ${this.kind}`);
    if (error !== Errors.NONE) {
      this.#hasTooFewBrokers = tooFewBrokers;
      throw new MoldauError(errorInfo(error).name, `the coordinator of ${this.kind} ${this.name}`, {
        detail: message || undefined,
        ...permissionHint(error, ['READ', 'group', this.name], ['WRITE', 'transactional id', this.name], this),
      });
    }
    const named = joinAddress(host, port);
    this.#lastFound = named === this.#lastFound ? await this.#successorOf(named) : named;
    return this.#lastFound;
  }

  /**
   * Queries all other brokers for a coordinator other than `failed`, because a former coordinator that is cut off from
   * the cluster keeps naming itself. Resolves to `failed` if none of them names another one in time.
   */
  #successorOf(failed: string): Promise<string> {
    const { brokers } = this.#parts;
    const others = brokers.addresses.filter((address) => address !== failed);
    const successors = others.map(async (address) => {
      const options = { address, timeoutMs: HEDGE_AFTER_MS };
      const { response } = await callBroker(brokers, methods.Groups.FindCoordinators, this.#findRequest, options);
      const [found] = response.coordinators;
      const named = found?.error === Errors.NONE ? joinAddress(found.host, found.port) : failed;
      if (named === failed)
        throw new MoldauError(
          'COORDINATOR_NOT_AVAILABLE',
          `broker ${address} knows no coordinator for ${this.kind} '${this.name}' other than ${failed}`,
        );
      return named;
    });
    return Promise.any(successors).catch(() => failed);
  }

  get #findRequest(): messages.client.FindCoordinatorsRequest {
    const names = [this.name];
    return this.kind === 'group' ? { groups: names, transactionalIds: [] } : { groups: [], transactionalIds: names };
  }
}
