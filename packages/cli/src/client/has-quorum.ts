import type { Cluster, MoldauError } from '@moldau/client';

/** Whether there is an active controller. Without one, brokers still respond, but from stale metadata. */
export function hasQuorum(cluster: Cluster, timeoutMs: number): Promise<boolean> {
  return cluster.admin.describeQuorum({ timeoutMs }).then(
    () => true,
    // Only an active controller can have denied the request.
    (error: MoldauError) => error.error === 'CLUSTER_AUTHORIZATION_FAILED',
  );
}
