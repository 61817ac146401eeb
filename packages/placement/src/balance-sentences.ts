import type { BalanceReason, BalanceWait, WaitCause } from './balance-status.ts';

const NAMES_MAX = 5;

type Ids = readonly number[];
/** A later version may send other reasons and causes. */
type DescribedWait = Omit<BalanceWait, 'reason' | 'cause'> & { readonly reason: string; readonly cause: string };
type Wait = DescribedWait & { readonly remaining: string };

/** Says what the partitions wait for, and what an operator can do. */
export function waitSentence(described: DescribedWait, formatDuration: (ms: number) => string): string {
  const wait: Wait = { ...described, remaining: formatDuration(described.remainingMs) };
  const { partitionCount: count, partitions } = wait;
  const more = count > NAMES_MAX ? ` and ${count - NAMES_MAX} more` : '';
  const subject = count === 0 ? 'the balancer' : `${partitions.slice(0, NAMES_MAX).join(', ')}${more}`;
  const own = wait.reason === 'offline' ? offlineCauses[wait.cause as WaitCause] : undefined;
  const explain = own ?? causes[wait.cause as WaitCause] ?? (() => `it waits for '${wait.cause}'`);
  return `${subject} ${count > 1 ? 'wait' : 'waits'}: ${explain(wait, reasonOf(wait.reason, wait.brokers))}`;
}

/** Why the balancer moves a replica, as a clause. */
export function reasonOf(reason: string, ids: Ids, tense: 'is' | 'was' = 'is'): string {
  const [be, bePlural, have] = tense === 'is' ? ['is', 'are', 'has'] : ['was', 'were', 'had'];
  const brokersAre = `${brokerList(ids)} ${ids.length > 1 ? bePlural : be}`;
  const reasons: Readonly<Record<BalanceReason, string>> = {
    // A move for a decommission takes lost replicas along.
    decommission: `${brokersAre} being decommissioned${ids.length > 1 ? ' or lost' : ''}`,
    lost: `${brokersAre} lost`,
    offline: `a log directory of ${brokerList(ids)} ${be} offline`,
    'replication-factor': `the replication factor ${be} too low`,
    rack: `one rack ${have} several of the replicas`,
    disk: `the disk of ${brokerList(ids)} ${be} too full`,
    'replica-count': `the replicas ${bePlural} spread unevenly`,
    'leader-count': `the preferred leaders ${bePlural} spread unevenly`,
    'leader-return': `the preferred leader, ${brokerList(ids)}, ${be} in sync`,
  };
  return reasons[reason as BalanceReason] ?? reason;
}

const causes: Readonly<Record<WaitCause, (wait: Wait, reason: string) => string>> = {
  absent: ({ brokers: ids, remaining }) =>
    `${are(ids)} down, and will count as lost in ${remaining} (balancer.node.lost.ms)`,
  maintenance: ({ brokers: ids }) => `${are(ids)} down for maintenance`,
  paused: ({ awaited }) =>
    `${are(awaited)} down, a third or more of all, so healing is paused; start them, or run moldau node decommission for those that are gone`,
  mode: ({ brokers: ids }) =>
    `${are(ids)} down, and balancer.mode is off; set it to heal, or run moldau node decommission ${ids.join(' ')}`,
  'no-broker': (_, reason) => `${reason}, and every other broker already has a replica; add a broker`,
  ineligible: ({ awaited }, reason) =>
    `${reason}, and ${are(awaited)} down, in maintenance, cordoned or drained; see moldau node list, or add a broker`,
  'no-space': ({ awaited }, reason) =>
    `${reason}, and ${awaited.length === 0 ? 'no other broker can take a replica that may move' : `there is no space on ${brokerList(awaited)}`}; add a broker, free disk space, or raise balancer.disk.max.percent`,
  'no-store': ({ awaited }, reason) =>
    `${reason}, and a tiered partition needs the object store; set remote.log.storage.url on ${brokerList(awaited)}`,
  'no-leader': ({ awaited, isBlocked, reason: code }, reason) => {
    if (!isBlocked) return `${reason}, and there is no leader to copy from yet`;
    if (awaited.length === 0)
      return `${reason}, and no replica is known to have all records, so none leads; give up the missing records with moldau elect-leaders TOPIC --unclean`;
    const giveUp = `moldau node decommission ${awaited.join(' ')} --accept-data-loss`;
    const lead = code === 'lost' ? 'there is no leader to copy from' : `${reason}, and there is no leader to copy from`;
    return `${lead}; start ${brokerList(awaited)}, or give up the records that are only there with ${giveUp}`;
  },
  'last-copy': ({ awaited }, reason) => `${reason}, but too few replicas besides ${brokerList(awaited)} are in sync`,
  slot: (_, reason) => `${reason}, and other moves take the slots (balancer.moves.per.broker) or the space`,
  'out-of-sync': ({ awaited }, reason) => `${reason}, and the move completes once ${are(awaited)} in sync`,
  handover: ({ awaited }, reason) =>
    `${reason}, and the move completes once ${brokerList(awaited)} has handed over its leadership (leader.handover.timeout.ms)`,
  unsettled: ({ awaited, isBlocked }, reason) =>
    `${reason}, but ${are(awaited)} down, in maintenance or being decommissioned${isBlocked ? '; start or decommission the lost ones' : ''}`,
  delay: ({ reason: code, remaining }, reason) =>
    code === 'leader-return'
      ? `${reason}, and leads again in ${remaining}`
      : `${reason}, and the brokers must stay unchanged for another ${remaining}`,
  sizes: ({ awaited, isBlocked }, reason) =>
    isBlocked
      ? `${reason}, and the sizes of the disk and replicas of ${brokerList(awaited)} are not reported; see the log there, or move without them by setting balancer.sizes.required=false`
      : `${reason}, and the sizes of the replicas on ${brokerList(awaited)} are not known yet`,
  stalled: ({ awaited }, reason) =>
    `${reason}, and the copy to ${brokerList(awaited)} made no progress; see the log there, and retry at once by restarting that broker or changing balancer.move.stall.ms`,
  reassignment: ({ awaited }, reason) =>
    `${reason}, and a reassignment to ${brokerList(awaited)} makes no progress; see the log there, or run moldau reassign cancel`,
};

/** The causes that read differently if only a log directory is down, and not its broker. */
const offlineCauses: Partial<typeof causes> = {
  absent: ({ remaining }, reason) =>
    `${reason}, and its replicas will be replaced in ${remaining} (balancer.node.lost.ms)`,
  mode: (_, reason) => `${reason}, and balancer.mode is off; set it to heal, or replace the disk`,
  'no-broker': (_, reason) =>
    `${reason}, and every other broker already has a replica; replace the disk, or add a broker`,
  'no-leader': (_, reason) => `${reason}, and there is no leader to copy from; restart the broker with that disk`,
};

export function brokerList(ids: Ids): string {
  if (ids.length === 0) return 'a broker';
  return ids.length === 1 ? `broker ${ids[0]}` : `brokers ${ids.slice(0, -1).join(', ')} and ${ids.at(-1)}`;
}

function are(ids: Ids): string {
  return `${brokerList(ids)} ${ids.length > 1 ? 'are' : 'is'}`;
}
