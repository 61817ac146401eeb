import type { TopicId } from '@moldau/core';
import { type ApiName, apis, type RequestInputOf, type ResponseOf } from '@moldau/kafka-protocol';
import type { NamedProducer } from '../kit/kafka-producer-id.ts';
import type { GroupKind, StagedGroup } from './staged-groups.ts';
import type { TransactionKind } from './staged-transactions.ts';

/** The resources that a case can use. Each version of each API gets a new topic in both clusters. */
export interface Stage<Name extends ApiName = ApiName> {
  readonly version: number;
  /** The topic has three partitions. Partition 0 contains the records of `stageBatches`, and the others are empty. */
  readonly topic: string;
  /** The id differs between the clusters. */
  readonly topicId: TopicId;
  /**
   * For APIs that report leader epochs: a topic with one partition and two replicas, whose leader has moved and
   * returned.
   */
  readonly moved: MovedTopic;
  /** A new group of the kind that the case's `group` names. */
  readonly group: StagedGroup;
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

export type Ask<Name extends ApiName> = (stage: Stage<Name>) => RequestInputOf<Name>;

export interface Question<Name extends ApiName = ApiName> {
  readonly what: string;
  /** The first version that can express the request. */
  readonly from: number;
  readonly to: number;
  readonly ask: Ask<Name>;
  /** Send the request to the second broker, which is a follower of the first. */
  readonly follower?: boolean;
  /** The kind of group that the case needs. */
  readonly group?: GroupKind | undefined;
  readonly transaction?: TransactionKind;
}

export interface Scenario<Name extends ApiName = ApiName> {
  readonly name: Name;
  /** The cases run in this order. Fields that a version does not have are omitted from its requests. */
  readonly questions: readonly Question<Name>[];
}

type Asked<Name extends ApiName> = Ask<Name> | Omit<Question<Name>, 'what'>;

/** Defines the cases of an API. The keys are the names of the cases. */
export function scenario<Name extends ApiName>(name: Name, questions: Readonly<Record<string, Asked<Name>>>): Scenario {
  const { max } = apis[name].versions;
  const whole = Object.entries(questions).map(([what, asked]) => {
    const { from, ...rest } = typeof asked === 'function' ? since(0, asked) : asked;
    return { what, from: Math.min(from, max), ...rest };
  });
  return { name, questions: whole } as unknown as Scenario;
}

/** Limits a case to the versions that can express it. */
export function since<Name extends ApiName>(from: number, ask: Ask<Name>, to = Number.POSITIVE_INFINITY) {
  return { from, to, ask };
}

/** Gives a case its own group. */
export function about<Name extends ApiName>(group: GroupKind, ask: Ask<Name>, from = 0, to = Number.POSITIVE_INFINITY) {
  return { ...since(from, ask, to), group };
}

/** Gives a case its own transactional producer. */
export function within<Name extends ApiName>(transaction: TransactionKind, ask: Ask<Name>, group?: GroupKind) {
  return { ...since(0, ask), transaction, group };
}

/** Sends a case to the second broker. */
export function ofFollower<Name extends ApiName>(from: number, ask: Ask<Name>) {
  return { ...since(from, ask), follower: true };
}

/** Limits a case to the newest version, so that an expected difference is reported only once. */
export function newest<Name extends ApiName>(asked: Asked<Name>): Omit<Question<Name>, 'what'> {
  const from = Number.POSITIVE_INFINITY;
  return typeof asked === 'function' ? since(from, asked) : { ...asked, from };
}
