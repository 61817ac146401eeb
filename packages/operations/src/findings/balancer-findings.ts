import { type Cluster, MoldauError } from '@moldau/client';
import { balanceReport } from '../describe/balance-report.ts';

/** The sentences of the balancer's blocked waits. A cluster without a balancer, or without a controller, has none. */
export async function balancerFindings(cluster: Cluster): Promise<string[]> {
  try {
    const { waits } = balanceReport(await cluster.admin.describeBalancer({ timeoutMs: 5_000 }));
    return waits.filter(({ isBlocked }) => isBlocked).map(({ sentence }) => sentence);
  } catch (error) {
    if (error instanceof MoldauError) return [];
    throw error;
  }
}
