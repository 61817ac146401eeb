import { balanceSeverity, type TopicBalance } from '../../../src/stats/topic-balance.ts';
import { State } from '../../parts/state.tsx';
import { may } from '../../session.ts';
import { useLive } from '../../use-live.ts';

type Judged = Parameters<typeof balanceSeverity>[0];

/** What each figure is called, and what it means. */
export const balanceWords: Readonly<Record<keyof TopicBalance, readonly [name: string, meaning: string]>> = {
  spread: ['spread', 'Of the active brokers, those that hold an in-sync replica'],
  skew: ['skew', 'Of its brokers, those that hold more than their share of replicas'],
  leaderSkew: ['leader skew', 'Of its brokers, those that lead more than their share'],
  preferred: ['preferred', 'Partitions that their first replica leads'],
  underReplicated: ['under-replicated', 'Partitions with a replica that is not in sync'],
};

/** Zero for a visitor who may not know. */
export function useActiveBrokers(): number {
  return useLive('brokers', may('describe')).value?.filter(({ state }) => state === 'active').length ?? 0;
}

/** What is as it should be has no colour. */
export function BalanceFigure({ topic, name, brokers }: { topic: Judged; name: keyof TopicBalance; brokers: number }) {
  const severity = balanceSeverity(topic, brokers)[name];
  return <State is={severity === 'good' ? undefined : severity}>{topic[name]} %</State>;
}
