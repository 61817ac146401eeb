import type { ErrorCode } from '@moldau/core';
import type { ApiName, GroupRecord, RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import type { Caller, CoordinatorDecision, CoordinatorEffect } from '../runtime/coordinator-shard.ts';

interface Whole<Name extends ApiName> {
  readonly request: RequestOf<Name>;
  readonly response: ResponseInputOf<Name>;
}

type FetchedGroup = RequestOf<'offsetFetch'>['groups'][number];

/**
 * What a group coordinator is asked, each about one group or about all of one shard. Requests that name several groups
 * are taken apart, and older versions translated, before they come here.
 */
export interface GroupCalls {
  readonly joinGroup: Whole<'joinGroup'>;
  readonly syncGroup: Whole<'syncGroup'>;
  readonly heartbeat: Whole<'heartbeat'>;
  /** Always in the form with `members`. */
  readonly leaveGroup: Whole<'leaveGroup'>;
  readonly offsetCommit: Whole<'offsetCommit'>;
  /** Counts with the transaction of its producer. */
  readonly txnOffsetCommit: Whole<'txnOffsetCommit'>;
  /** In the form of version 8 and later, with names or topic ids. `topics: null` asks for all. */
  readonly offsetFetch: {
    readonly request: FetchedGroup & { readonly requireStable: boolean };
    readonly response: NonNullable<ResponseInputOf<'offsetFetch'>['groups']>[number];
  };
  readonly offsetDelete: Whole<'offsetDelete'>;
  readonly deleteGroup: { readonly request: { readonly groupId: string }; readonly response: { errorCode: ErrorCode } };
  readonly describeGroup: {
    readonly request: { readonly groupId: string };
    readonly response: ResponseInputOf<'describeGroups'>['groups'][number];
  };
  readonly describeConsumerGroup: {
    readonly request: { readonly groupId: string };
    readonly response: ResponseInputOf<'consumerGroupDescribe'>['groups'][number];
  };
  readonly listGroups: {
    /** Empty: all. They compare without case. */
    readonly request: { readonly statesFilter: readonly string[]; readonly typesFilter: readonly string[] };
    readonly response: ResponseInputOf<'listGroups'>['groups'];
  };
  readonly consumerGroupHeartbeat: Whole<'consumerGroupHeartbeat'>;
}

export type GroupCallName = keyof GroupCalls;

/** The client behind a request. */
export interface GroupClient {
  readonly clientId: string;
  /** As Kafka writes it: `/127.0.0.1`. */
  readonly host: string;
  /** Rises with each connection that this broker accepts. */
  readonly connection: number;
  /** A member stream of the SDK, whose member has never blocked its event loop for two heartbeat intervals. */
  readonly reconnectsPromptly?: boolean | undefined;
  /** True for the SDK, whose `pattern` never matches an internal topic. A Kafka client's pattern does. */
  readonly excludesInternalTopics?: boolean | undefined;
  /** Which topics its patterns may find. Undefined: there is no access control. */
  readonly sees?: ((topic: string) => boolean) | undefined;
}

export type GroupInput<Name extends GroupCallName = GroupCallName> = {
  readonly [Each in Name]: {
    readonly type: Each;
    readonly request: GroupCalls[Each]['request'];
    /** Of the client's request: some errors exist only from a version on. */
    readonly version: number;
    readonly client: GroupClient;
    readonly caller: Caller;
  };
}[Name];

export type GroupReply = GroupCalls[GroupCallName]['response'];
export type GroupEffect = CoordinatorEffect<GroupReply>;
export type GroupDecision = CoordinatorDecision<GroupRecord, GroupReply>;
