import { Errors } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import { IdMap } from '../../runtime/id-map.ts';
import type { GroupClient } from '../group-calls.ts';
import { type HeartbeatError, heartbeatError } from './check-heartbeat.ts';
import type { AssignedPartitions } from './reconcile.ts';

type Sees = NonNullable<GroupClient['sees']>;

/**
 * Keeps the topics that a member may not describe out of its assignment, and remembers them, so that the member gets
 * them when it has the permission. A pattern may have been resolved with other permissions than the member's.
 */
export class WithheldTopics {
  /** By member. A new coordinator does not know what its predecessor withheld. */
  readonly #names = new IdMap<readonly string[] | 'unknown'>();

  markUnknown(memberId: string): void {
    this.#names.set(memberId, 'unknown');
  }

  forget(memberId: string): void {
    this.#names.delete(memberId);
  }

  /** Whether the member may lack a topic of its assignment that it may now describe. */
  owesAssignment(memberId: string, sees: Sees): boolean {
    const names = this.#names.get(memberId) ?? [];
    return names === 'unknown' || names.some(sees);
  }

  /** Returns the assignment to send. A topic that the member has subscribed to by name is an error instead. */
  filter(
    { memberId, subscribed }: { readonly memberId: string; readonly subscribed: readonly string[] },
    assigned: AssignedPartitions,
    image: ClusterImage,
    sees: Sees,
  ): AssignedPartitions | HeartbeatError {
    const hidden = [...assigned.keys()].flatMap((id) => image.topics.get(id) ?? []).filter(({ name }) => !sees(name));
    const names = new Set(hidden.map(({ name }) => name));
    if (names.size === 0) this.forget(memberId);
    else this.#names.set(memberId, [...names]);
    if (subscribed.some((name) => names.has(name)))
      return heartbeatError(Errors.TOPIC_AUTHORIZATION_FAILED, 'The member needs DESCRIBE on each subscribed topic.');
    const visible = new Map(assigned);
    for (const { id } of hidden) visible.delete(id);
    return visible;
  }
}
