import { RetriableError } from '@moldau/connectors/internal';
import { type Ports, sleep } from '@moldau/core';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import type { SeededRandom } from '../../kernel/seeded-random.ts';
import { FAULTS_END } from '../../run/party.ts';

/** How a process reaches a simulated database. */
export interface DatabaseLink {
  /** Runs `request` in the database. After a `RetriableError` it may have run, or may still run. */
  call<Result>(request: () => Result): Promise<Result>;
}

export interface Outage {
  readonly from: number;
  readonly to: number;
}

const LATENCY_MS = [1, 80] as const;
/** The probability of a lost response, and that of a request that arrives after its sender has given up. */
const FAULT_ODDS = 0.04;
const LATE_MS = [0, 8000] as const;

export function drawOutages(random: SeededRandom): Outage[] {
  return Array.from({ length: random.integer(3) }, () => {
    const from = random.between(0, FAULTS_END);
    return { from, to: Math.min(from + random.between(500, 8000), FAULTS_END) };
  });
}

/** The latency passes in the process, so a pause holds back a request that the runner has already made. */
export function faultyLink(
  world: ClusterWorld,
  ports: Ports,
  random: SeededRandom,
  outages: readonly Outage[],
): DatabaseLink {
  const { scheduler } = world;
  const isFaulty = () => scheduler.now < FAULTS_END && random.chance(FAULT_ODDS);
  return {
    async call(request) {
      await sleep(ports, random.skewed(...LATENCY_MS));
      if (outages.some(({ from, to }) => from <= scheduler.now && scheduler.now < to))
        throw new RetriableError('the database is down');
      if (isFaulty()) {
        const arrive = async () => request();
        scheduler.after(random.skewed(...LATE_MS), scheduler.world, 'a late request', () => arrive().catch(() => {}));
        throw new RetriableError('the request has timed out');
      }
      const result = request();
      await sleep(ports, random.skewed(...LATENCY_MS));
      if (isFaulty()) throw new RetriableError('the response is lost');
      return result;
    },
  };
}
