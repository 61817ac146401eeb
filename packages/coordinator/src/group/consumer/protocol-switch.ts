import { Errors } from '@moldau/core';
import type { Moment } from '../../runtime/coordinator-shard.ts';
import type { ClassicGroup } from '../classic/classic-group.ts';
import type { ClassicCallName, ClassicGroups } from '../classic/classic-groups.ts';
import { rejectJoin, rejectSync } from '../classic/replies.ts';
import type { Group } from '../group.ts';
import type { GroupDecision, GroupEffect, GroupInput } from '../group-calls.ts';
import type { GroupPorts } from '../group-ports.ts';
import { respond } from '../respond.ts';
import { checkRequest, JOIN_EPOCH } from './check-heartbeat.ts';
import { CONSUMER } from './classic-member.ts';
import type { ConsumerGroups } from './consumer-groups.ts';
import { toConsumerGroup } from './to-consumer-group.ts';

/**
 * Routes each request to the protocol that its group uses. An empty group adopts the protocol of its next member. A
 * classic group is upgraded when a consumer-protocol member joins, and downgraded after the last such member leaves.
 */
export class ProtocolSwitch {
  readonly #classic: ClassicGroups;
  readonly #consumer: ConsumerGroups;
  readonly #ports: GroupPorts;

  constructor(classic: ClassicGroups, consumer: ConsumerGroups, ports: GroupPorts) {
    this.#classic = classic;
    this.#consumer = consumer;
    this.#ports = ports;
  }

  decide(input: GroupInput<ClassicCallName | 'consumerGroupHeartbeat'>, at: Moment): GroupDecision {
    if (input.type === 'consumerGroupHeartbeat') return this.#heartbeat(input, at);
    const previous = this.#consumer.get(input.request.groupId);
    if (previous?.hasMembers) return this.#consumer.decide(input, at);
    const decision = this.#classic.decide(input, at);
    const joins = previous !== undefined && input.type === 'joinGroup' && this.#classic.get(previous.id) !== undefined;
    return joins ? replacing(previous, decision) : decision;
  }

  #heartbeat(input: GroupInput<'consumerGroupHeartbeat'>, at: Moment): GroupDecision {
    const previous = this.#classic.get(input.request.groupId);
    const assignors = this.#ports.configuration['group.consumer.assignors'];
    const isInvalid = checkRequest(input.request, input.version, assignors) !== undefined;
    if (previous === undefined || !previous.hasMembers || isInvalid) {
      const decision = this.#consumer.decide(input, at);
      return previous !== undefined && decision.records.length > 0 ? replacing(previous, decision) : decision;
    }
    const upgraded = this.#upgradeBlocker(previous, input) ?? toConsumerGroup(previous, this.#ports.image, at.wall);
    if (typeof upgraded === 'string') return reject(input, upgraded);
    const decision = this.#consumer.upgrade(upgraded, input, at);
    if (decision.records.length === 0) return decision;
    return replacing(previous, {
      ...decision,
      whenCommitted: [...failPendingRequests(previous), ...decision.whenCommitted],
    });
  }

  /** Returns why the group cannot be upgraded, or undefined if it can. */
  #upgradeBlocker({ protocolType, members }: ClassicGroup, { request }: GroupInput<'consumerGroupHeartbeat'>) {
    const policy = this.#ports.configuration['group.consumer.migration.policy'];
    if (request.memberEpoch !== JOIN_EPOCH) return 'its members use the classic protocol';
    if (policy !== 'bidirectional' && policy !== 'upgrade')
      return `its members use the classic protocol, and group.consumer.migration.policy is ${policy}`;
    if (protocolType !== CONSUMER) return `its members are not consumers, but of type '${protocolType}'`;
    if (members.size >= this.#ports.configuration['group.consumer.max.size'])
      return `it is full, with ${members.size} members (group.consumer.max.size)`;
    return undefined;
  }
}

/** Prepends tombstones for the group's records of its previous protocol. Its committed offsets stay. */
function replacing(previous: Group, { records, whenCommitted }: GroupDecision): GroupDecision {
  return { records: [...previous.tombstones(), ...records], whenCommitted };
}

/** Fails the pending JoinGroup and SyncGroup requests of the classic group, which would otherwise never complete. */
function failPendingRequests({ members }: ClassicGroup): GroupEffect[] {
  return [...members.values()].flatMap(({ memberId, joining, syncing }) => [
    ...(joining === undefined ? [] : [rejectJoin(joining, Errors.REBALANCE_IN_PROGRESS, memberId)]),
    ...(syncing === undefined ? [] : [rejectSync(syncing, Errors.REBALANCE_IN_PROGRESS)]),
  ]);
}

function reject({ request, caller }: GroupInput<'consumerGroupHeartbeat'>, reason: string): GroupDecision {
  const errorMessage = `Group '${request.groupId}' cannot be joined with the consumer protocol: ${reason}.`;
  const failure = { errorCode: Errors.GROUP_ID_NOT_FOUND, errorMessage, memberEpoch: 0 };
  return respond(caller, { throttleTimeMs: 0, heartbeatIntervalMs: 0, ...failure });
}
