import type { GroupCalls } from '@moldau/coordinator';
import { Errors } from '@moldau/core';
import type { GroupCoordinator } from '../../coordination/groups/group-coordinator.ts';
import type { Requester } from '../../requests/requester.ts';
import type { ApiBroker } from '../api-broker.ts';
import { groupCaller } from './group-calls.ts';

export type GroupShardHost = Exclude<ReturnType<GroupCoordinator['shards']['of']>, number>;

const CHECK_INTERVAL_MS = 1_000;

/**
 * Removes a member from its group after its gRPC stream has ended, unless it opens another within
 * `group.consumer.stream.grace.ms`. The coordinator ignores the leave request if the member has reconnected.
 *
 * `shard` is the coordinator instance that received the member's last heartbeat. If another has replaced it, nothing is
 * sent: the new coordinator removes the members that do not reconnect to it.
 */
export function leaveAfterGrace<Name extends 'consumerGroupHeartbeat' | 'shareGroupHeartbeat'>(
  { scheduler, configuration, groups }: Pick<ApiBroker, 'scheduler' | 'configuration' | 'groups'>,
  shard: GroupShardHost,
  type: Name,
  request: GroupCalls[Name]['request'],
  requester: Requester,
): void {
  const caller = groupCaller({ requester, apiVersion: 1 });
  const graceMs = configuration['group.consumer.stream.grace.ms'];
  let graceEnds = scheduler.now() + graceMs;
  const checkAfter = (ms: number) => void scheduler.after(ms, { expired: check });
  function check(): void {
    if (groups.shards.of(request.groupId) !== shard) return;
    // A live member cannot return while the shard is unavailable, so that time does not count.
    if (!shard.isServing || shard.isStalled) graceEnds = scheduler.now() + CHECK_INTERVAL_MS + graceMs;
    if (scheduler.now() < graceEnds) return checkAfter(Math.min(graceEnds - scheduler.now(), CHECK_INTERVAL_MS));
    groups.submit(type, request, caller, (response) => {
      if (response === Errors.COORDINATOR_NOT_AVAILABLE) checkAfter(CHECK_INTERVAL_MS);
    });
  }
  checkAfter(Math.min(graceMs, CHECK_INTERVAL_MS));
}
