import { Errors, errorInfo, type Instant, MoldauError } from '@moldau/core';
import { type Method, methods, type Sendable } from '@moldau/rpc';
import type { ClientPorts } from '../client-ports.ts';
import type { AnyBroker } from '../cluster/any-broker.ts';
import { callBroker } from '../cluster/call-broker.ts';
import { addressOf } from '../cluster/cluster-view.ts';
import { isAuthorizationError, permissionHint } from '../required-permission.ts';

export interface CoordinatorCallOptions {
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
}

interface OfGroup {
  /** Or the transactional id. */
  readonly group: string;
  readonly error: number;
}

interface Coordinator {
  readonly broker: number;
  readonly address: string;
}

interface Found {
  readonly coordinators: Map<Coordinator, string[]>;
  /** Why a coordinator is missing, if the broker named a cause. */
  readonly failure?: MoldauError | undefined;
}

export interface CoordinatorAnswer<Reply> {
  readonly reply: Reply;
  /** Id of the broker that answered. */
  readonly coordinator: number;
  /** An earlier attempt broke off, and may have done what was asked. */
  readonly repeated: boolean;
}

const PAUSE_MS = 50;
const IMPATIENCE_MS = 100;

/** Questions about groups, or about transactional ids, that only their coordinators can answer. */
export class CoordinatorCalls {
  readonly #ports: ClientPorts;
  readonly #brokers: AnyBroker;
  readonly #kind: 'groups' | 'transactionalIds';

  constructor(ports: ClientPorts, brokers: AnyBroker, kind: 'groups' | 'transactionalIds') {
    this.#ports = ports;
    this.#brokers = brokers;
    this.#kind = kind;
  }

  /**
   * Answers in the order asked. What may pass is asked about again while there is time; a group whose coordinator does not
   * answer at all makes the call throw.
   */
  async ask<Request, Response, Reply extends OfGroup>(
    method: Method<Request, Response>,
    groups: readonly string[],
    toRequest: (groups: readonly string[]) => Sendable<Request>,
    repliesIn: (response: Response) => readonly Reply[],
    { timeoutMs, signal }: CoordinatorCallOptions,
  ): Promise<CoordinatorAnswer<Reply>[]> {
    const answers = new Map<string, CoordinatorAnswer<Reply>>();
    const interrupted = new Set<string>();
    let problem = new MoldauError('COORDINATOR_NOT_AVAILABLE', groups.join(', '));
    const askOne = async ({ broker, address }: Coordinator, asked: readonly string[], leftMs: number) => {
      const options = { address, timeoutMs: leftMs, signal };
      try {
        const { response } = await callBroker(this.#brokers, method, toRequest(asked), options);
        for (const reply of repliesIn(response))
          answers.set(reply.group, { reply, coordinator: broker, repeated: interrupted.has(reply.group) });
      } catch (error) {
        if (!isGone(error)) throw error;
        problem = error;
        for (const group of asked) interrupted.add(group);
      }
    };
    await this.repeat({ timeoutMs, signal }, async (leftMs) => {
      const open = groups.filter((group) => mayPass(answers.get(group)?.reply.error));
      const { coordinators, failure } = await this.#find(open, { timeoutMs: leftMs, signal });
      problem = failure ?? problem;
      const calls = [...coordinators].map(([coordinator, asked]) => askOne(coordinator, asked, leftMs));
      await Promise.all(calls);
      return open.every((group) => !mayPass(answers.get(group)?.reply.error));
    });
    return groups.map((group) => {
      const answer = answers.get(group);
      if (answer === undefined) throw problem;
      return answer;
    });
  }

  /** Attempts with pauses between them, until one is the last or the time is over. */
  async repeat({ timeoutMs }: CoordinatorCallOptions, attempt: (leftMs: number) => Promise<boolean>): Promise<void> {
    const { clock } = this.#ports;
    const end = clock.now() + timeoutMs;
    while (!(await attempt(Math.max(end - clock.now(), 1))) && clock.now() + PAUSE_MS < end) await this.#pause();
  }

  /** Groups by their coordinators, but for those that have none at the moment. */
  async #find(groups: readonly string[], options: CoordinatorCallOptions): Promise<Found> {
    const found = new Map<Coordinator, string[]>();
    if (groups.length === 0) return { coordinators: found };
    // The broker that answered last may be cut off, and name a coordinator that is gone.
    const askAround = { ...options, hedgeAfterMs: IMPATIENCE_MS, roundRobin: true };
    const { response } = await callBroker(
      this.#brokers,
      methods.Groups.FindCoordinators,
      { groups: [], transactionalIds: [], [this.#kind]: groups },
      askAround,
    );
    const refused = response.coordinators.find(({ error }) => isAuthorizationError(error));
    if (refused !== undefined) {
      const { error, group } = refused;
      const needed = permissionHint(
        error,
        ['DESCRIBE', 'group', group],
        ['DESCRIBE', 'transactional id', group],
        this.#brokers,
      );
      throw new MoldauError(errorInfo(error).name, group, needed);
    }
    // An id that exceeds the broker's limit never gets a coordinator.
    const invalid = response.coordinators.find(
      ({ error }) => error === Errors.INVALID_GROUP_ID || error === Errors.INVALID_REQUEST,
    );
    if (invalid !== undefined) throw new MoldauError(errorInfo(invalid.error).name, invalid.message || invalid.group);
    const known = response.coordinators.filter(({ error }) => error === Errors.NONE);
    for (const [broker, its] of Map.groupBy(known, ({ broker }) => broker)) {
      const { host, port } = its[0]!;
      const coordinator = { broker, address: addressOf(host, port) };
      found.set(
        coordinator,
        its.map(({ group }) => group),
      );
    }
    const failed = response.coordinators.find(({ message }) => message !== '');
    const failure = failed && new MoldauError(errorInfo(failed.error).name, failed.group, { detail: failed.message });
    return { coordinators: found, failure };
  }

  #pause(): Promise<void> {
    const { clock, timers } = this.#ports;
    return new Promise((resolve) => timers.at((clock.now() + PAUSE_MS) as Instant, resolve));
  }
}

/** Undefined: not answered yet. */
function mayPass(error: number | undefined): boolean {
  return error === undefined || errorInfo(error).retriable;
}

/** A broker that does not answer may have a successor. */
export function isGone(error: unknown): error is MoldauError {
  return error instanceof MoldauError && error.error === 'BROKER_NOT_AVAILABLE';
}
