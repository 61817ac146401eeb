import type { BrokerEpoch, NodeId, Offset, Uuid } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import type { messages } from '@moldau/rpc';
import type { Applicant, AuthorizerOptions } from '@moldau/security';

interface Call<Request, Response> {
  readonly request: Request;
  readonly response: Response;
}

/** Administrative requests that change metadata, in Kafka's shape. */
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
  | 'createAcls'
  | 'deleteAcls'
  | 'alterClientQuotas'
  | 'alterUserScramCredentials';

type AdminCalls = { readonly [Name in AdminName]: Call<RequestOf<Name>, ResponseInputOf<Name>> };

/** A heartbeat and the number of the stream it came on, unique within the life of this process. */
export type Beat = messages.peer.HeartbeatRequest & { readonly stream: number };

/** Everything the controller reacts to, and what it answers. */
export interface ControllerCalls extends AdminCalls {
  /** Once, before anything else: an empty cluster gets its first records. */
  readonly activate: Call<undefined, undefined>;
  /** Time has passed. */
  readonly tick: Call<undefined, undefined>;
  readonly registerBroker: Call<messages.peer.RegisterBrokerRequest, messages.peer.RegisterBrokerResponse>;
  readonly heartbeat: Call<Beat, messages.peer.HeartbeatResponse>;
  readonly heartbeatStreamBroke: Call<{ readonly stream: number }, undefined>;
  /** A broker has answered where other nodes speak to it. */
  readonly brokerReached: Call<{ readonly nodeId: NodeId; readonly brokerEpoch: BrokerEpoch }, undefined>;
  /** A broker has reported, by fetching, how much metadata it has applied. */
  readonly applied: Call<{ readonly nodeId: NodeId; readonly offset: Offset }, undefined>;
  readonly alterPartition: Call<messages.peer.AlterPartitionRequest, messages.peer.AlterPartitionResponse>;
  readonly allocateProducerIds: Call<
    messages.peer.AllocateProducerIdsRequest,
    messages.peer.AllocateProducerIdsResponse
  >;
}

export type CallName = keyof ControllerCalls;

/** The client for whom a broker asks. */
export interface Requester extends Applicant {
  readonly clientId: string;
  /** Of its request. */
  readonly apiVersion: number;
  /** The broker asks for itself: the client was only the occasion, and needs no right. */
  readonly isClustersOwn: boolean;
  readonly brokersAuthorizer: AuthorizerOptions | undefined;
}

export interface ControllerInput<Name extends CallName> {
  readonly type: Name;
  readonly request: ControllerCalls[Name]['request'];
  /** Of a request that may be asked again after its answer got lost. */
  readonly requestId?: Uuid | undefined;
  /** Without it the cluster itself asks. */
  readonly by?: Requester;
}
