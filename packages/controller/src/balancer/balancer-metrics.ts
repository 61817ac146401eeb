import type { Metrics } from '@moldau/core';
import type { Balancer } from './balancer.ts';

const REASONS = ['decommission', 'lost', 'replication-factor', 'rack', 'disk', 'replica-count'] as const;

/** Registers the gauges of the balancer, and returns the functions that remove them. They are 0 without `active`. */
export function registerBalancerMetrics(metrics: Metrics, active: () => Balancer | undefined): (() => void)[] {
  const moves = (reason: string) => active()?.summary.moves.filter((move) => move.reason === reason).length ?? 0;
  return [
    ...REASONS.map((reason) => metrics.gauge('balancer_moves', () => moves(reason), { reason })),
    metrics.gauge('balancer_remaining_bytes', () => active()?.summary.bytesLeft ?? 0),
    metrics.gauge('balancer_blocked_partitions', () => active()?.summary.blockedPartitions ?? 0),
  ];
}
