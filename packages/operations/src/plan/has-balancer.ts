import { type Cluster, MoldauError } from '@moldau/client';

/** Whether the cluster has `operations.version`, and so records pins and drained brokers. */
export async function hasBalancer(cluster: Cluster): Promise<boolean> {
  try {
    return ((await cluster.admin.describeFeatures())['operations.version'] ?? 0) > 0;
  } catch (error) {
    if (error instanceof MoldauError && error.error === 'UNSUPPORTED_VERSION') return false;
    throw error;
  }
}
