import type { TopicId } from '@moldau/core';
import { type ApiName, apis, type RequestInputOf, type ResponseOf } from '@moldau/kafka-protocol';
import type { NamedProducer } from '../kit/protocol/kafka-producer-id.ts';
import type { GroupFixture, GroupKind } from './group-fixtures.ts';
import type { TransactionKind } from './transaction-fixtures.ts';

/** The resources that a case can use. Each version of each API gets a new topic in both clusters. */
export interface Fixture<Name extends ApiName = ApiName> {
  readonly version: number;
  /** The topic has three partitions. Partition 0 contains the records of `fixtureBatches`, and the others are empty. */
  readonly topic: string;
  /** The id differs between the clusters. */
  readonly topicId: TopicId;
  /**
   * For APIs that report leader epochs: a topic with one partition and two replicas, whose leader has moved and
   * returned.
   */
  readonly moved: MovedTopic;
  /** For AlterReplicaLogDirs: the only log directory of the first broker. */
  readonly logDir: string;
  /** A new group of the kind that the case's `group` names. */
  readonly group: GroupFixture;
  /** A new producer in the state that the case's `transaction` names. */
  readonly producer: NamedProducer;
  /** The same cluster's response to the previous case. */
  readonly last: ResponseOf<Name> | undefined;
}

export interface MovedTopic {
  readonly topic: string;
  readonly topicId: TopicId;
  /**
   * Offsets 0 to 1, 2 to 4, and 5 were written in the first three epochs. The last epoch is current and has no records.
   */
  readonly epochs: readonly [number, number, number, number];
}

export type RequestBuilder<Name extends ApiName> = (fixture: Fixture<Name>) => RequestInputOf<Name>;

export interface Case<Name extends ApiName = ApiName> {
  readonly what: string;
  /** The first version that can express the request. */
  readonly from: number;
  readonly to: number;
  readonly build: RequestBuilder<Name>;
  /** Send the request to the second broker, which is a follower of the first. */
  readonly follower?: boolean;
  /** The kind of group that the case needs. */
  readonly group?: GroupKind | undefined;
  readonly transaction?: TransactionKind;
}

export interface Scenario<Name extends ApiName = ApiName> {
  readonly name: Name;
  /** The cases run in this order. Fields that a version does not have are omitted from its requests. */
  readonly cases: readonly Case<Name>[];
}

type CaseDefinition<Name extends ApiName> = RequestBuilder<Name> | Omit<Case<Name>, 'what'>;

/** Defines the cases of an API. The keys are the names of the cases. */
export function scenario<Name extends ApiName>(
  name: Name,
  cases: Readonly<Record<string, CaseDefinition<Name>>>,
): Scenario {
  const { max } = apis[name].versions;
  const whole = Object.entries(cases).map(([what, definition]) => {
    const { from, ...rest } = typeof definition === 'function' ? since(0, definition) : definition;
    return { what, from: Math.min(from, max), ...rest };
  });
  return { name, cases: whole } as unknown as Scenario;
}

/** Limits a case to the versions that can express it. */
export function since<Name extends ApiName>(from: number, build: RequestBuilder<Name>, to = Number.POSITIVE_INFINITY) {
  return { from, to, build };
}

/** Gives a case its own group. */
export function withGroup<Name extends ApiName>(
  group: GroupKind,
  build: RequestBuilder<Name>,
  from = 0,
  to = Number.POSITIVE_INFINITY,
) {
  return { ...since(from, build, to), group };
}

/** Gives a case its own transactional producer. */
export function withTransaction<Name extends ApiName>(
  transaction: TransactionKind,
  build: RequestBuilder<Name>,
  group?: GroupKind,
) {
  return { ...since(0, build), transaction, group };
}

/** Sends a case to the second broker. */
export function ofFollower<Name extends ApiName>(from: number, build: RequestBuilder<Name>) {
  return { ...since(from, build), follower: true };
}

/** Limits a case to the newest version, so that an expected difference is reported only once. */
export function newest<Name extends ApiName>(definition: CaseDefinition<Name>): Omit<Case<Name>, 'what'> {
  const from = Number.POSITIVE_INFINITY;
  return typeof definition === 'function' ? since(from, definition) : { ...definition, from };
}
