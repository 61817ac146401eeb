import { type DeadlineScheduler, Errors } from '@moldau/core';
import type { Holder } from '../partition/record-states.ts';
import type { SharePartition } from '../partition/share-partition.ts';
import type {
  Acknowledgement,
  ShareError,
  ShareFetchRequest,
  ShareFetchResult,
  ShareMember,
  ShareSession,
  TopicIdPartition,
} from '../share-interface.ts';
import { DelayedShareFetch } from './delayed-share-fetch.ts';

/** The group on this broker, as its sessions see it. */
export interface SessionOwner {
  readonly scheduler: DeadlineScheduler;
  nextNumber(): number;
  resolve(partition: TopicIdPartition): SharePartition | ShareError;
  holdsIsolated(memberId: string): boolean;
  sessionClosed(memberId: string, isLost: boolean, graceMs: number): void;
}

/** A share session: the partitions that one member fetches from this broker, and its waiting fetch. */
export class MemberSession implements ShareSession {
  readonly member: ShareMember;
  readonly #holder: Holder;
  readonly #number: number;
  readonly #partitions = new Map<string, TopicIdPartition>();
  /** Looks up the group again once the session has ended, because the broker may have dropped it. */
  readonly #owner: () => SessionOwner;
  #fetch: DelayedShareFetch | undefined;
  #isOpen = true;

  constructor(member: ShareMember, reserveMs: number, owner: () => SessionOwner) {
    this.member = member;
    this.#holder = { memberId: member.memberId, reserveMs };
    this.#owner = owner;
    this.#number = owner().nextNumber();
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  partitions(): Iterable<TopicIdPartition> {
    return this.#partitions.values();
  }

  add({ topicId, partition }: TopicIdPartition): void {
    this.#partitions.set(`${topicId}${partition}`, { topicId, partition });
  }

  remove({ topicId, partition }: TopicIdPartition): void {
    this.#partitions.delete(`${topicId}${partition}`);
  }

  fetch(request: ShareFetchRequest, done: (results: readonly ShareFetchResult[]) => void): { cancel(): void } {
    this.completeFetch();
    if (!this.#isOpen) {
      done([]);
      return { cancel() {} };
    }
    const owner = this.#owner();
    const source = {
      holder: this.#holder,
      number: this.#number,
      partitions: [...this.#partitions.values()],
      scheduler: owner.scheduler,
      resolve: (partition: TopicIdPartition) => owner.resolve(partition),
      holdsIsolated: () => owner.holdsIsolated(this.member.memberId),
    };
    const fetch = new DelayedShareFetch(request, source, (results) => {
      this.#rotate(results);
      done(results);
    });
    this.#fetch = fetch;
    fetch.start();
    return fetch;
  }

  completeFetch(): void {
    const fetch = this.#fetch;
    this.#fetch = undefined;
    fetch?.complete();
  }

  acknowledge(
    partition: TopicIdPartition,
    acknowledgements: readonly Acknowledgement[],
    done: (error?: ShareError) => void,
  ): void {
    const target = checkAcknowledgements(acknowledgements) ?? this.#owner().resolve(partition);
    if ('errorCode' in target) done(target);
    else target.acknowledge(this.#holder, acknowledgements, done);
  }

  close(how: 'closed' | 'disconnected', graceMs = 0): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#owner().sessionClosed(this.member.memberId, how === 'disconnected', graceMs);
    this.completeFetch();
  }

  /** Ends the session without releasing the member's locks. */
  supersede(): void {
    this.#isOpen = false;
    this.completeFetch();
  }

  /** Moves the partitions that have delivered records to the end, so that a busy one cannot starve the others. */
  #rotate(results: readonly ShareFetchResult[]): void {
    for (const result of results)
      if ('acquired' in result && this.#partitions.delete(`${result.topicId}${result.partition}`)) this.add(result);
  }
}

/** Checks that the ranges of one partition ascend without overlap. */
function checkAcknowledgements(acknowledgements: readonly Acknowledgement[]): ShareError | undefined {
  let previous = -1;
  for (const { firstOffset, lastOffset } of acknowledgements) {
    if (firstOffset < 0 || lastOffset < firstOffset)
      return invalid(`offsets ${firstOffset} to ${lastOffset} are not a valid range`);
    if (firstOffset <= previous)
      return invalid(`the range from offset ${firstOffset} overlaps or precedes the one before it`);
    previous = lastOffset;
  }
  return undefined;
}

function invalid(errorMessage: string): ShareError {
  return { errorCode: Errors.INVALID_REQUEST, errorMessage };
}
