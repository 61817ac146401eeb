import type { Cluster, MoldauError } from '@moldau/client';

/** Whether there is an active controller. Without one, brokers still respond, but from stale metadata. */
export function hasQuorum(cluster: Cluster, timeoutMs: number): Promise<boolean> {
  return cluster.admin.describeQuorum({ timeoutMs }).then(
    () => true,
    // The active controller authorizes this request, so a denial also shows that there is one.
    (error: MoldauError) => error.error === 'CLUSTER_AUTHORIZATION_FAILED',
  );
}
