import { balanceSeverity, type TopicBalance } from '../../../src/stats/topic-balance.ts';
import { State } from '../../parts/state.tsx';
import { may } from '../../session.ts';
import { useLive } from '../../use-live.ts';

type TopicWithBalance = Parameters<typeof balanceSeverity>[0];

/** The label and description of each balance measure. */
export const balanceWords: Readonly<Record<keyof TopicBalance, readonly [name: string, meaning: string]>> = {
  spread: ['spread', 'Share of active brokers that host an in-sync replica'],
  skew: ['skew', "Share of the topic's brokers that host more than their fair number of replicas"],
  leaderSkew: ['leader skew', "Share of the topic's brokers that lead more than their fair number of partitions"],
  preferred: ['preferred', 'Share of partitions that are led by their preferred replica'],
  underReplicated: ['under-replicated', 'Share of partitions with a replica that is not in sync'],
};

/** Returns 0 for a user who may not describe the cluster. */
export function useActiveBrokers(): number {
  return useLive('brokers', may('describe')).value?.filter(({ state }) => state === 'active').length ?? 0;
}

/** A healthy value has no color. */
export function BalanceValue({
  topic,
  name,
  brokers,
}: {
  topic: TopicWithBalance;
  name: keyof TopicBalance;
  brokers: number;
}) {
  const severity = balanceSeverity(topic, brokers)[name];
  return <State is={severity === 'good' ? undefined : severity}>{topic[name]} %</State>;
}
