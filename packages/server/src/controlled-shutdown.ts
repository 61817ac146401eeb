import { type Clock, runAfter, type Timers, watchProgress } from '@moldau/core';
import type { BrokerRegistration, ClusterImage, MetadataLoader } from '@moldau/metadata';

/** Other nodes may still be waiting for this node's last responses, and for the latest high watermark. */
const LINGER_MS = 50;

/**
 * Resolves when no broker is in controlled shutdown, or none has made progress for `timeoutMs`. If all nodes stop
 * together, the quorum must stay up until the controller has approved each shutdown, or the last brokers would time out.
 */
export function waitForShutdowns(
  loader: MetadataLoader,
  ports: { readonly clock: Clock; readonly timers: Timers },
  timeoutMs: number,
): Promise<void> {
  if (timeoutMs <= 0) return Promise.resolve();
  return new Promise((resolve) => {
    const finish = () => {
      detach();
      timer.cancel();
      runAfter(ports, LINGER_MS, resolve);
    };
    const check = () => {
      if (leavingBrokers(loader.image).length === 0) finish();
    };
    const detach = loader.listen(check);
    const timer = watchProgress(ports, timeoutMs, () => isrMembershipsOfLeaving(loader.image), finish);
    check();
  });
}

/** The ISRs that the brokers in controlled shutdown have yet to leave. Their number falls while those make progress. */
export function isrMembershipsOfLeaving(image: ClusterImage): number {
  let count = 0;
  for (const { id } of leavingBrokers(image))
    for (const { isr } of image.partitionsOn(id)) if (isr.includes(id)) count++;
  return count;
}

function leavingBrokers(image: ClusterImage): BrokerRegistration[] {
  return [...image.brokers.values()].filter(({ shuttingDown, fenced }) => shuttingDown && !fenced);
}
