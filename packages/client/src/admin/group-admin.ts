import { checkOptions, type ErrorCode, Errors, MoldauError } from '@moldau/core';
import { type Method, type messages, methods, type Sendable } from '@moldau/rpc';
import { callBroker } from '../cluster/call-broker.ts';
import type { TopicPartition } from '../record.ts';
import type { Authenticated } from '../required-permission.ts';
import { type CallOptions, callOptions } from './admin-contract.ts';
import type { AdminParts } from './admin-parts.ts';
import { type CoordinatorCallOptions, CoordinatorCalls, type CoordinatorReply } from './coordinator-calls.ts';
import type {
  AlterGroupOffsetsOptions,
  DeleteGroupOptions,
  GroupDescription,
  GroupLag,
  GroupLagOptions,
  GroupOffset,
  GroupOffsetResult,
  GroupResult,
  ListedGroup,
  ListGroupsOptions,
  NewGroupOffset,
} from './group-contract.ts';
import { DEAD_LETTERS_WAIT, groupError } from './group-error.ts';
import { byTopicPartition, measureLag } from './measure-lag.ts';
import { queryAllCoordinators } from './query-all-coordinators.ts';

/** Implements the methods of `Admin` for consumer groups of both rebalance protocols. */
export class GroupAdmin {
  readonly #parts: AdminParts;
  readonly #coordinators: CoordinatorCalls;

  constructor(parts: AdminParts) {
    this.#parts = parts;
    this.#coordinators = new CoordinatorCalls(parts.ports, parts.brokers, 'groups');
  }

  /** Lists the groups of all coordinators, sorted by id. */
  async listGroups(options: ListGroupsOptions): Promise<ListedGroup[]> {
    checkOptions(options, { ...callOptions, states: true, types: true });
    const { states = [], types = [] } = options;
    const { brokers } = this.#parts;
    const listed = await queryAllCoordinators(
      brokers,
      this.#coordinators,
      '__consumer_offsets',
      this.#limits(options),
      async (atCoordinator) => {
        const { response } = await callBroker(brokers, methods.Groups.List, { states, types }, atCoordinator);
        return { ...response, items: response.groups };
      },
    );
    // While a coordinator changes, the old and the new one may both report a group.
    const byName = new Map(listed.map((group) => [group.group, group as ListedGroup]));
    return [...byName.values()].sort((one, other) => (one.group < other.group ? -1 : 1));
  }

  async describeGroups(groups: readonly string[], options: CallOptions): Promise<GroupDescription[]> {
    checkOptions(options, callOptions);
    const replies = await this.#coordinators.send(
      methods.Groups.Describe,
      groups,
      (batch) => ({ groups: batch }),
      (response) => response.groups,
      this.#limits(options),
    );
    return replies.map((described) => description(described, this.#parts.brokers));
  }

  async groupOffsets(group: string, options: CallOptions): Promise<GroupOffset[]> {
    checkOptions(options, callOptions);
    const [offsets] = await this.#offsetsOf([group], options);
    return offsets!;
  }

  async groupLag(groups: readonly string[], lagOptions: GroupLagOptions): Promise<GroupLag[]> {
    checkOptions(lagOptions, { ...callOptions, ages: true });
    const { ages = true, ...options } = lagOptions;
    const described = await this.describeGroups(groups, options);
    const known = described.filter(({ error, type }) => error === undefined && type !== 'share');
    const offsets = await this.#offsetsOf(
      known.map(({ group }) => group),
      options,
    );
    const measured = await measureLag(
      known.map(({ members }, index) => ({ members, offsets: offsets[index]! })),
      { ...this.#parts, ...this.#limits(options), ages },
    );
    return described.map((group) => ({ ...group, partitions: measured[known.indexOf(group)] ?? [] }));
  }

  async alterGroupOffsets(
    group: string,
    offsets: readonly NewGroupOffset[],
    options: AlterGroupOffsetsOptions,
  ): Promise<GroupOffsetResult[]> {
    checkOptions(options, { ...callOptions, retentionMs: true });
    const requested = offsets.map(({ topic, partition, offset, metadata = '' }) => ({
      topic,
      partition,
      offset,
      metadata,
    }));
    const { retentionMs = 0 } = options;
    return this.#changeOffsets(
      methods.Groups.CommitOffsets,
      group,
      { group, offsets: requested, retentionMs },
      options,
    );
  }

  async deleteGroupOffsets(
    group: string,
    partitions: readonly TopicPartition[],
    options: CallOptions,
  ): Promise<GroupOffsetResult[]> {
    checkOptions(options, callOptions);
    const requested = partitions.map(({ topic, partition }) => ({ topic, partition }));
    return this.#changeOffsets(methods.Groups.DeleteOffsets, group, { group, partitions: requested }, options);
  }

  async deleteGroups(groups: readonly string[], options: DeleteGroupOptions): Promise<GroupResult[]> {
    checkOptions(options, { ...callOptions, discardDeadLetters: true });
    const replies = await this.#coordinators.send(
      methods.Groups.Delete,
      groups,
      (batch) => ({ groups: batch, discardsDeadLetters: options.discardDeadLetters === true }),
      (response) => response.groups,
      this.#limits(options),
    );
    return replies.map(({ reply: { group, error }, repeated }) => {
      if (error === Errors.POLICY_VIOLATION)
        return { group, error: new MoldauError('POLICY_VIOLATION', `queue ${group}`, { hint: DEAD_LETTERS_WAIT }) };
      const wasDeletedEarlier = repeated && error === Errors.GROUP_ID_NOT_FOUND;
      return {
        group,
        error: wasDeletedEarlier
          ? undefined
          : groupError(error, `group ${group}`, ['DELETE', 'group', group], this.#parts.brokers),
      };
    });
  }

  async #offsetsOf(groups: readonly string[], options: CallOptions): Promise<GroupOffset[][]> {
    const replies = await this.#coordinators.send(
      methods.Groups.FetchOffsets,
      groups,
      (batch) => ({ groups: batch, requireStable: false }),
      (response) => response.groups,
      this.#limits(options),
    );
    return replies.map(({ reply: { group, error, offsets } }) => {
      const failure = groupError(
        error,
        `the offsets of group ${group}`,
        ['DESCRIBE', 'group', group],
        this.#parts.brokers,
      );
      if (failure !== undefined) throw failure;
      const committed = offsets.filter(({ offset }) => offset >= 0).map(({ error: _, ...offset }) => offset);
      return committed.sort(byTopicPartition);
    });
  }

  async #changeOffsets<Request>(
    method: Method<Request, messages.client.GroupOffsetResults>,
    group: string,
    request: Sendable<Request>,
    options: CallOptions,
  ): Promise<GroupOffsetResult[]> {
    const repliesIn = ({ error, partitions }: messages.client.GroupOffsetResults) => [
      { group, partitions, error: error || groupLevelError(partitions) },
    ];
    const [result] = await this.#coordinators.send(method, [group], () => request, repliesIn, this.#limits(options));
    const { error, partitions } = result!.reply;
    const operation = method.path === methods.Groups.DeleteOffsets.path ? 'DELETE' : 'READ';
    const failure = groupError(
      error,
      `group ${group}`,
      [operation, 'group', group],
      ['READ', 'topic', partitions[0]?.topic ?? ''],
      this.#parts.brokers,
    );
    if (failure !== undefined) throw failure;
    return partitions.map(({ topic, partition, error }) => {
      return {
        topic,
        partition,
        error: groupError(error, `${topic}-${partition}`, ['READ', 'topic', topic], this.#parts.brokers),
      };
    });
  }

  #limits({ timeoutMs = this.#parts.timeoutMs, signal }: CallOptions): CoordinatorCallOptions {
    return { timeoutMs, signal };
  }
}

/** An OffsetCommit response has only partition errors. Returns the error that concerns the whole group, or NONE. */
function groupLevelError(partitions: readonly messages.client.GroupOffsetResult[]): number {
  const [first] = partitions;
  const isGroupError = first !== undefined && groupErrors.has(first.error);
  return isGroupError && partitions.every(({ error }) => error === first.error) ? first.error : Errors.NONE;
}

const groupErrors: ReadonlySet<number> = new Set<ErrorCode>([
  Errors.COORDINATOR_LOAD_IN_PROGRESS,
  Errors.COORDINATOR_NOT_AVAILABLE,
  Errors.NOT_COORDINATOR,
  Errors.UNKNOWN_MEMBER_ID,
]);

function description(
  { reply, coordinator }: CoordinatorReply<messages.client.DescribedGroup>,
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
        .sort(byTopicPartition),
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
