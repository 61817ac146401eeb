import { Errors } from '@moldau/core';
import { writeSubscription } from '@moldau/kafka-protocol';
import type { ClassicCallName } from '../group/classic/classic-groups.ts';
import type { GroupCalls } from '../group/group-calls.ts';

export const PARTITIONS = 4;

/** The parts of a request that a test specifies. */
export interface RequestSpec {
  readonly type: ClassicCallName;
  readonly version: number;
  readonly request: object;
}

type Joined = GroupCalls['joinGroup']['response'];

/** A classic-protocol consumer with eager rebalancing: it revokes all partitions before it rejoins. */
export class FakeEagerConsumer {
  readonly name: string;
  readonly instanceId: string | null;
  /** The JoinGroup version. Older clients become members before they know their id. */
  readonly #version: number;
  id = '';
  generation = -1;
  isAlive = false;
  /** Whether the consumer has no request in flight. */
  isFree = true;
  connection = 0;
  owned: readonly number[] = [];
  #phase: 'joining' | 'syncing' | 'consuming' = 'joining';
  #lead: Joined | undefined;
  #topics = ['t'];

  constructor(name: string, instanceId: string | null, version: number) {
    this.name = name;
    this.instanceId = instanceId;
    this.#version = version;
  }

  start(): void {
    this.id = '';
    this.generation = -1;
    this.isAlive = true;
    this.join();
  }

  die(): void {
    this.join();
    this.isAlive = false;
  }

  join(): void {
    this.#phase = 'joining';
    this.owned = [];
  }

  subscribe(topics: readonly string[]): void {
    this.#topics = [...topics];
    this.join();
  }

  reconnect(connection: number): void {
    this.connection = connection;
    this.isFree = true;
  }

  /** The request that the consumer would send now. */
  get nextRequest(): RequestSpec {
    const member = { groupId: 'g', memberId: this.id, groupInstanceId: this.instanceId, generationId: this.generation };
    if (this.#phase === 'consuming') return { type: 'heartbeat', version: 4, request: member };
    if (this.#phase === 'syncing')
      return { type: 'syncGroup', version: 4, request: { ...member, assignments: this.#assignments() } };
    const protocols = [{ name: 'range', metadata: writeSubscription({ topics: this.#topics }, 1) }];
    const times = { sessionTimeoutMs: 10_000, rebalanceTimeoutMs: 30_000 };
    const request = { ...member, ...times, protocolType: 'consumer', protocols };
    return { type: 'joinGroup', version: this.#version, request };
  }

  receive(type: ClassicCallName, reply: GroupCalls[ClassicCallName]['response']): void {
    this.isFree = true;
    switch (reply.errorCode) {
      case Errors.NONE:
        return this.#onSuccess(type, reply as Joined & GroupCalls['syncGroup']['response']);
      case Errors.MEMBER_ID_REQUIRED:
        this.id = (reply as Joined).memberId;
        return;
      case Errors.UNKNOWN_MEMBER_ID:
        this.id = '';
        return this.join();
      case Errors.FENCED_INSTANCE_ID:
        return this.die();
      case Errors.REBALANCE_IN_PROGRESS:
      case Errors.ILLEGAL_GENERATION:
        return this.join();
      default: // The coordinator is unavailable or cannot append, so retry.
    }
  }

  #onSuccess(type: ClassicCallName, reply: Joined & GroupCalls['syncGroup']['response']): void {
    if (type === 'joinGroup') {
      this.id = reply.memberId;
      this.generation = reply.generationId!;
      this.#phase = 'syncing';
      this.#lead = reply.leader === this.id && !reply.skipAssignment ? reply : undefined;
    } else if (type === 'syncGroup') {
      this.#phase = 'consuming';
      this.owned = [...reply.assignment];
    }
  }

  /** Assigns partitions round-robin. */
  #assignments(): { readonly memberId: string; readonly assignment: Buffer }[] {
    const members = this.#lead?.members ?? [];
    const partitions = Array.from({ length: PARTITIONS }, (_, partition) => partition);
    return members.map(({ memberId }, index) => {
      const share = partitions.filter((partition) => partition % members.length === index);
      return { memberId, assignment: Buffer.from(share) };
    });
  }
}
