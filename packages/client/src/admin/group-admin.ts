import { checkIsList, checkOptions, type ErrorCode, Errors, invalidCall } from '@moldau/core';
import { type Method, type messages, methods, type Sendable } from '@moldau/rpc';
import type { ClientPorts } from '../client-ports.ts';
import type { AnyBroker } from '../cluster/any-broker.ts';
import type { LeaderCalls } from '../cluster/leader-calls.ts';
import type { Consumer, ConsumerOptions } from '../consumer.ts';
import type { TopicPartition } from '../record.ts';
import type { Authenticated } from '../required-permission.ts';
import { type CallOptions, callOptions } from './admin-contract.ts';
import { type CoordinatorAnswer, type CoordinatorCallOptions, CoordinatorCalls } from './coordinator-calls.ts';
import type {
  GroupDescription,
  GroupLag,
  GroupOffset,
  GroupOffsetResult,
  GroupResult,
  ListedGroup,
  NewGroupOffset,
} from './group-contract.ts';
import { groupError } from './group-error.ts';
import { listGroups } from './list-groups.ts';
import { byPlace, measureLag } from './measure-lag.ts';

export interface GroupAdminParts {
  readonly ports: ClientPorts;
  readonly brokers: AnyBroker;
  readonly leaders: LeaderCalls;
  /** For calls that are not told otherwise. */
  readonly timeoutMs: number;
  readonly client?: messages.client.ClientName | undefined;
  /** Reads a few records, to tell their age. */
  readonly consumer: (options: ConsumerOptions) => Consumer;
}

/** The part of the administration that is about consumer groups, classic ones and those of KIP-848 alike. */
export class GroupAdmin {
  readonly #parts: GroupAdminParts;
  readonly #coordinators: CoordinatorCalls;

  constructor(parts: GroupAdminParts) {
    this.#parts = parts;
    this.#coordinators = new CoordinatorCalls(parts.ports, parts.brokers, 'groups');
  }

  /** Sorted by name; those in one of these states and of one of these types, where there are any. */
  async listGroups(
    options: CallOptions & { states?: readonly string[]; types?: readonly ListedGroup['type'][] } = {},
  ): Promise<ListedGroup[]> {
    checkOptions(options, { ...callOptions, states: true, types: true });
    const { states = [], types = [] } = options;
    return listGroups(this.#parts.brokers, this.#coordinators, { states, types }, this.#within(options));
  }

  async describeGroups(groups: readonly string[], options: CallOptions = {}): Promise<GroupDescription[]> {
    checkIsList(groups, "describeGroups(['billing'])");
    checkOptions(options, callOptions);
    const answers = await this.#coordinators.ask(
      methods.Groups.Describe,
      groups,
      (asked) => ({ groups: asked }),
      (response) => response.groups,
      this.#within(options),
    );
    return answers.map((described) => description(described, this.#parts.brokers));
  }

  /** What a group has committed; empty where there is no such group. Sorted. */
  async groupOffsets(group: string, options: CallOptions = {}): Promise<GroupOffset[]> {
    checkOptions(options, callOptions);
    const [offsets] = await this.#offsetsOf([group], options);
    return offsets!;
  }

  /** Groups with their members and with how far they are behind, in records and in time. With `ages: false` no record is read. */
  async groupLag(
    groups: readonly string[],
    asked: CallOptions & { readonly ages?: boolean } = {},
  ): Promise<GroupLag[]> {
    checkOptions(asked, { ...callOptions, ages: true });
    const { ages = true, ...options } = asked;
    const described = await this.describeGroups(groups, options);
    const known = described.filter(({ error }) => error === undefined);
    const offsets = await this.#offsetsOf(
      known.map(({ group }) => group),
      options,
    );
    const measured = await measureLag(
      known.map(({ members }, index) => ({ members, offsets: offsets[index]! })),
      { ...this.#parts, ...this.#within(options), ages },
    );
    return described.map((group) => ({ ...group, partitions: measured[known.indexOf(group)] ?? [] }));
  }

  /**
   * Sets where a group goes on, and makes the group if there is none. Refused for each partition while it has members. With
   * `retentionMs` the offsets are kept for so long, also while nobody uses the group.
   */
  async alterGroupOffsets(
    group: string,
    offsets: readonly NewGroupOffset[],
    options: CallOptions & { readonly retentionMs?: number } = {},
  ): Promise<GroupOffsetResult[]> {
    checkIsList(offsets, "alterGroupOffsets('billing', [{ topic, partition, offset }])");
    checkOptions(options, { ...callOptions, retentionMs: true });
    const wanted = offsets.map(newOffset);
    const { retentionMs = 0 } = options;
    return this.#changeOffsets(methods.Groups.CommitOffsets, group, { group, offsets: wanted, retentionMs }, options);
  }

  /** Forgets offsets. Throws GROUP_ID_NOT_FOUND; a topic that members consume has GROUP_SUBSCRIBED_TO_TOPIC. */
  async deleteGroupOffsets(
    group: string,
    partitions: readonly TopicPartition[],
    options: CallOptions = {},
  ): Promise<GroupOffsetResult[]> {
    checkIsList(partitions, "deleteGroupOffsets('billing', [{ topic, partition }])");
    checkOptions(options, callOptions);
    const wanted = partitions.map(({ topic, partition }) => ({ topic, partition }));
    return this.#changeOffsets(methods.Groups.DeleteOffsets, group, { group, partitions: wanted }, options);
  }

  /** With their offsets. A group that has members stays: NON_EMPTY_GROUP. */
  async deleteGroups(groups: readonly string[], options: CallOptions = {}): Promise<GroupResult[]> {
    checkIsList(groups, "deleteGroups(['billing'])");
    checkOptions(options, callOptions);
    const answers = await this.#coordinators.ask(
      methods.Groups.Delete,
      groups,
      (asked) => ({ groups: asked }),
      (response) => response.groups,
      this.#within(options),
    );
    return answers.map(({ reply: { group, error }, repeated }) => {
      const isDone = repeated && error === Errors.GROUP_ID_NOT_FOUND;
      return {
        group,
        error: isDone
          ? undefined
          : groupError(error, `group ${group}`, ['DELETE', 'group', group], this.#parts.brokers),
      };
    });
  }

  async #offsetsOf(groups: readonly string[], options: CallOptions): Promise<GroupOffset[][]> {
    const answers = await this.#coordinators.ask(
      methods.Groups.FetchOffsets,
      groups,
      (asked) => ({ groups: asked, requireStable: false }),
      (response) => response.groups,
      this.#within(options),
    );
    return answers.map(({ reply: { group, error, offsets } }) => {
      const problem = groupError(
        error,
        `the offsets of group ${group}`,
        ['DESCRIBE', 'group', group],
        this.#parts.brokers,
      );
      if (problem !== undefined) throw problem;
      const committed = offsets.filter(({ offset }) => offset >= 0).map(({ error: _, ...offset }) => offset);
      return committed.sort(byPlace);
    });
  }

  async #changeOffsets<Request>(
    method: Method<Request, messages.client.GroupOffsetResults>,
    group: string,
    request: Sendable<Request>,
    options: CallOptions,
  ): Promise<GroupOffsetResult[]> {
    const repliesIn = ({ error, partitions }: messages.client.GroupOffsetResults) => [
      { group, partitions, error: error || refusalOfAll(partitions) },
    ];
    const [answer] = await this.#coordinators.ask(method, [group], () => request, repliesIn, this.#within(options));
    const { error, partitions } = answer!.reply;
    const operation = method.path === methods.Groups.DeleteOffsets.path ? 'DELETE' : 'READ';
    const problem = groupError(
      error,
      `group ${group}`,
      [operation, 'group', group],
      ['READ', 'topic', partitions[0]?.topic ?? ''],
      this.#parts.brokers,
    );
    if (problem !== undefined) throw problem;
    return partitions.map(({ topic, partition, error }) => {
      return {
        topic,
        partition,
        error: groupError(error, `${topic}-${partition}`, ['READ', 'topic', topic], this.#parts.brokers),
      };
    });
  }

  #within({ timeoutMs = this.#parts.timeoutMs, signal }: CallOptions): CoordinatorCallOptions {
    return { timeoutMs, signal };
  }
}

/** Throws where the offset is no whole number: the message would make 0 of it. */
function newOffset({ topic, partition, offset, metadata = '' }: NewGroupOffset): Required<NewGroupOffset> {
  if (/^-?\d+$/.test(String(offset))) return { topic, partition, offset, metadata };
  const hint = 'give that of the next record to read';
  throw invalidCall(`offset ${offset} of ${topic}-${partition} is not valid`, { hint });
}

/** Kafka's answer to a commit has errors of partitions only, also where the whole group is concerned. */
function refusalOfAll(partitions: readonly messages.client.GroupOffsetResult[]): number {
  const [first] = partitions;
  const ofGroup = first !== undefined && groupErrors.has(first.error);
  return ofGroup && partitions.every(({ error }) => error === first.error) ? first.error : Errors.NONE;
}

const groupErrors: ReadonlySet<number> = new Set<ErrorCode>([
  Errors.COORDINATOR_LOAD_IN_PROGRESS,
  Errors.COORDINATOR_NOT_AVAILABLE,
  Errors.NOT_COORDINATOR,
  Errors.UNKNOWN_MEMBER_ID,
]);

function description(
  { reply, coordinator }: CoordinatorAnswer<messages.client.DescribedGroup>,
  client: Authenticated,
): GroupDescription {
  const { group, error, type, state, protocolType, assignor, members } = reply;
  return {
    group,
    type: type as GroupDescription['type'],
    state,
    protocolType,
    assignor,
    coordinator,
    members: members.map(({ assignment, ...member }) => ({
      ...member,
      assignment: assignment
        .flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition })))
        .sort(byPlace),
    })),
    error: groupError(
      error,
      `group ${group}`,
      ['DESCRIBE', 'group', group],
      ['DESCRIBE', 'topic', 'of each of its members'],
      client,
    ),
  };
}
