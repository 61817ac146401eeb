import type { messages } from '@moldau/rpc';
import type { BrokerCalls } from '../broker-calls.ts';

export type Assignment = messages.client.MemberPartitions[];

/** What does not change while a member is in its group. */
export interface MemberSettings {
  readonly groupId: string;
  readonly instanceId: string | null;
  readonly rackId: string | null;
  readonly subscription: messages.client.MemberSubscription;
}

/** The member's state after a heartbeat, or the error of that heartbeat. */
export type HeartbeatResult =
  | { readonly error: number; readonly message?: string }
  | {
      readonly error?: never;
      /** It is 0 until the member has joined. */
      readonly memberEpoch: number;
      readonly heartbeatMs: number;
      /** The whole current assignment, or undefined while it is unknown. */
      readonly assignment: Assignment | undefined;
      /** The member gives up its partitions to join again, and may get them back. */
      readonly rejoins?: true;
    };

/** One of Kafka's two protocols for consumer groups, driven by the heartbeats of the SDK. */
export interface GroupProtocol {
  /** The member id at the coordinator, or undefined while the member cannot commit. */
  readonly committerId: string | undefined;
  heartbeat(broker: BrokerCalls, memberEpoch: number, held: Assignment): Promise<HeartbeatResult>;
  /** Resolves to the coordinator's error code. */
  leave(broker: BrokerCalls): Promise<number>;
}

/** Equal for assignments that list the same partitions in any order. */
export function assignmentKey(assignment: Assignment): string {
  const topics = assignment.filter(({ partitions }) => partitions.length > 0);
  const keys = topics.map(({ topicId, partitions }) => `${topicId.toString('hex')}:${partitions.toSorted()}`);
  return keys.sort().join(' ');
}
