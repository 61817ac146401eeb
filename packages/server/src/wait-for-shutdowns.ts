import { type Clock, runAfter, type Timers } from '@moldau/core';
import type { MetadataLoader } from '@moldau/metadata';

/** Other nodes may still be waiting for this node's last responses, and for the latest high watermark. */
const LINGER_MS = 50;

/**
 * Resolves when no broker is in controlled shutdown, or after `timeoutMs`. If all nodes stop together, the quorum must
 * stay up until the controller has approved each shutdown, or the last brokers would time out.
 */
export function waitForShutdowns(
  loader: MetadataLoader,
  ports: { readonly clock: Clock; readonly timers: Timers },
  timeoutMs: number,
): Promise<void> {
  const isLeaving = () =>
    [...loader.image.brokers.values()].some(({ shuttingDown, fenced }) => shuttingDown && !fenced);
  if (timeoutMs <= 0) return Promise.resolve();
  return new Promise((resolve) => {
    const finish = () => {
      detach();
      timer.cancel();
      runAfter(ports, LINGER_MS, resolve);
    };
    const check = () => {
      if (!isLeaving()) finish();
    };
    const detach = loader.listen(check);
    const timer = runAfter(ports, timeoutMs, finish);
    check();
  });
}
