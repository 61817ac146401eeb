import type { BrokerEpoch, NodeId, Offset, Uuid } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import type { PartitionRegistration } from '@moldau/metadata';
import type { messages, methods } from '@moldau/rpc';
import type { AccessSubject, AuthorizerOptions } from '@moldau/security';

interface Call<Request, Response> {
  readonly request: Request;
  readonly response: Response;
}

/** The Kafka admin APIs that the controller handles. */
export type AdminName =
  | 'createTopics'
  | 'deleteTopics'
  | 'createPartitions'
  | 'alterConfigs'
  | 'incrementalAlterConfigs'
  | 'electLeaders'
  | 'alterPartitionReassignments'
  | 'listPartitionReassignments'
  | 'updateFeatures'
  | 'unregisterBroker'
  | 'addRaftVoter'
  | 'removeRaftVoter'
  | 'unregisterController'
  | 'createAcls'
  | 'deleteAcls'
  | 'alterClientQuotas'
  | 'alterUserScramCredentials';

type AdminCalls = { readonly [Name in AdminName]: Call<RequestOf<Name>, ResponseInputOf<Name>> };

/** A heartbeat and the id of the stream it arrived on. Stream ids are unique within this process. */
export type StreamHeartbeat = messages.peer.HeartbeatRequest & { readonly stream: number };

/** A decoded call of `moldau.client.v1.Operations`. */
export interface OperatorCall {
  readonly name: keyof typeof methods.Operations;
  readonly request: object;
}

/** The fields that every response of that service has. */
export interface OperatorResult {
  readonly error: number;
  readonly message: string;
}

/** Every input of the controller, with its response type. */
export interface ControllerCalls extends AdminCalls {
  /** The first input after activation. It writes the bootstrap records if the cluster is new. */
  readonly activate: Call<undefined, undefined>;
  /** A deadline has passed. */
  readonly tick: Call<undefined, undefined>;
  readonly registerBroker: Call<messages.peer.RegisterBrokerRequest, messages.peer.RegisterBrokerResponse>;
  readonly assignNodeId: Call<messages.peer.AssignNodeIdRequest, messages.peer.AssignNodeIdResponse>;
  readonly heartbeat: Call<StreamHeartbeat, messages.peer.HeartbeatResponse>;
  readonly heartbeatStreamBroke: Call<{ readonly stream: number }, undefined>;
  /** A broker has responded to a ping on its peer port. */
  readonly brokerReached: Call<{ readonly nodeId: NodeId; readonly brokerEpoch: BrokerEpoch }, undefined>;
  /** A broker's metadata fetch has reported how far it has applied the log. */
  readonly applied: Call<{ readonly nodeId: NodeId; readonly offset: Offset }, undefined>;
  /** A call of `moldau.client.v1.Operations`. Its handler authorizes the requester. */
  readonly operate: Call<OperatorCall, OperatorResult>;
  readonly requestRestart: Call<messages.peer.RestartRequest, messages.peer.RestartResponse>;
  /** A node's metadata fetch has announced something new about it. */
  readonly nodeAnnounced: Call<undefined, undefined>;
  readonly alterPartition: Call<messages.peer.AlterPartitionRequest, messages.peer.AlterPartitionResponse>;
  readonly commitRemote: Call<messages.peer.CommitRemoteRequest, messages.peer.RemoteResponse>;
  readonly markRemoteStore: Call<messages.peer.MarkRemoteStoreRequest, messages.peer.RemoteResponse>;
  readonly finishRemoteDeletion: Call<messages.peer.FinishRemoteDeletionRequest, messages.peer.RemoteResponse>;
  readonly restoreRemoteTopic: Call<messages.peer.RestoreRemoteTopicRequest, messages.peer.RemoteResponse>;
  readonly alterMirror: Call<messages.peer.AlterMirrorRequest, messages.peer.MirrorResponse>;
  readonly syncMirrorTopics: Call<messages.peer.SyncMirrorTopicsRequest, messages.peer.SyncMirrorTopicsResponse>;
  readonly alterMirrorTopics: Call<messages.peer.AlterMirrorTopicsRequest, messages.peer.MirrorResponse>;
  readonly cutMirrorPartitions: Call<messages.peer.CutMirrorPartitionsRequest, messages.peer.MirrorResponse>;
  readonly alterMirrorPartitions: Call<
    messages.peer.AlterMirrorPartitionsRequest,
    messages.peer.AlterMirrorPartitionsResponse
  >;
  readonly allocateProducerIds: Call<
    messages.peer.AllocateProducerIdsRequest,
    messages.peer.AllocateProducerIdsResponse
  >;
}

export type CallName = keyof ControllerCalls;

/** The client on whose behalf a broker forwards a request. */
export interface Requester extends AccessSubject {
  readonly clientId: string;
  /** The API version of the client's request. */
  readonly apiVersion: number;
  /** True if the broker itself needs the change, such as an internal topic. The client then needs no permission. */
  readonly isClustersOwn: boolean;
  readonly brokersAuthorizer: AuthorizerOptions | undefined;
}

export interface ControllerInput<Name extends CallName> {
  readonly type: Name;
  readonly request: ControllerCalls[Name]['request'];
  /** Identifies a request that may be retried after a lost response. */
  readonly requestId?: Uuid | undefined;
  /** Absent for the cluster's internal requests. */
  readonly requester?: Requester;
  /** Set when a request is decided again: the partitions for whose handovers it has waited, as they were before. */
  readonly awaited?: readonly PartitionRegistration[];
}
