import type { Cluster, MoldauError } from '@moldau/client';

/** Whether a controller decides at the moment. Without one brokers go on with what they last heard, and answer so. */
export function hasQuorum(cluster: Cluster, timeoutMs: number): Promise<boolean> {
  return cluster.admin.describeQuorum({ timeoutMs }).then(
    () => true,
    (error: MoldauError) => error.error === 'CLUSTER_AUTHORIZATION_FAILED', // it is the controller that refuses
  );
}
