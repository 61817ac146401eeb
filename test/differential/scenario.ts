import type { TopicId } from '@moldau/core';
import { type ApiName, apis, type RequestInputOf, type ResponseOf } from '@moldau/kafka-protocol';
import type { NamedProducer } from '../kit/kafka-producer-id.ts';
import type { GroupKind, StagedGroup } from './staged-groups.ts';
import type { TransactionKind } from './staged-transactions.ts';

/** What a question may refer to. Each version of each API has a topic of its own, made afresh on both brokers. */
export interface Stage<Name extends ApiName = ApiName> {
  readonly version: number;
  /** Three partitions. The first one has the records of `stageBatches`, the others none. */
  readonly topic: string;
  /** Not the same on both brokers. */
  readonly topicId: TopicId;
  /** Where an API asks about leader epochs: a topic of one partition on both brokers, whose leader has moved and come back. */
  readonly moved: MovedTopic;
  /** Of the question's `group`, made for it alone. */
  readonly group: StagedGroup;
  /** Of the question's `transaction`, made for it alone. */
  readonly producer: NamedProducer;
  /** What the same broker answered to the question before. */
  readonly last: ResponseOf<Name> | undefined;
}

export interface MovedTopic {
  readonly topic: string;
  readonly topicId: TopicId;
  /** Offsets 0 to 1, 2 to 4 and 5 were written in the first three; in the last one, the present, nothing was. */
  readonly epochs: readonly [number, number, number, number];
}

export type Ask<Name extends ApiName> = (stage: Stage<Name>) => RequestInputOf<Name>;

export interface Question<Name extends ApiName = ApiName> {
  readonly what: string;
  /** The first version that can say it. */
  readonly from: number;
  readonly to: number;
  readonly ask: Ask<Name>;
  /** Asked of the other broker, which follows where the first one leads. */
  readonly follower?: boolean;
  /** What kind of group it needs. */
  readonly group?: GroupKind | undefined;
  readonly transaction?: TransactionKind;
}

export interface Scenario<Name extends ApiName = ApiName> {
  readonly name: Name;
  /** Asked in this order. Fields that a version does not have are left out of its requests. */
  readonly questions: readonly Question<Name>[];
}

type Asked<Name extends ApiName> = Ask<Name> | Omit<Question<Name>, 'what'>;

/** Questions by what is special about them. */
export function scenario<Name extends ApiName>(name: Name, questions: Readonly<Record<string, Asked<Name>>>): Scenario {
  const { max } = apis[name].versions;
  const whole = Object.entries(questions).map(([what, asked]) => {
    const { from, ...rest } = typeof asked === 'function' ? since(0, asked) : asked;
    return { what, from: Math.min(from, max), ...rest };
  });
  return { name, questions: whole } as unknown as Scenario;
}

/** For what older versions cannot say. */
export function since<Name extends ApiName>(from: number, ask: Ask<Name>, to = Number.POSITIVE_INFINITY) {
  return { from, to, ask };
}

/** For a group of its own. */
export function about<Name extends ApiName>(group: GroupKind, ask: Ask<Name>, from = 0, to = Number.POSITIVE_INFINITY) {
  return { ...since(from, ask, to), group };
}

/** For a producer of its own. */
export function within<Name extends ApiName>(transaction: TransactionKind, ask: Ask<Name>, group?: GroupKind) {
  return { ...since(0, ask), transaction, group };
}

/** For a partition's other replica. */
export function ofFollower<Name extends ApiName>(from: number, ask: Ask<Name>) {
  return { ...since(from, ask), follower: true };
}

/** For what the brokers answer differently by their nature: once is enough to tell. */
export function newest<Name extends ApiName>(asked: Asked<Name>): Omit<Question<Name>, 'what'> {
  const from = Number.POSITIVE_INFINITY;
  return typeof asked === 'function' ? since(from, asked) : { ...asked, from };
}
