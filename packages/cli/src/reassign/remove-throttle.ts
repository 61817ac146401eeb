import type { Cluster } from '@moldau/client';
import { type AppliedThrottle, clearThrottle } from '@moldau/operations';
import { printLine, printNotice } from '../terminal/print.ts';

export interface ThrottleRemoval {
  /** The throttle that this command set, if any. */
  readonly applied?: AppliedThrottle | undefined;
  /** Keeps stdout free for JSON. */
  readonly json?: boolean;
}

/** Removes the throttle of reassignments if none is running, and prints what was removed and what stays. */
export async function removeThrottle(cluster: Cluster, { applied, json }: ThrottleRemoval = {}): Promise<void> {
  const { removed, restored, keptRates } = await clearThrottle(cluster, { applied });
  const print = json ? printNotice : printLine;
  for (const setting of restored) print(`restored ${setting} for all brokers`);
  for (const { topic, names } of removed)
    print(`removed ${names.join(' and ')} from ${topic === undefined ? 'all brokers' : `topic ${topic}`}`);
  if (keptRates.length === 0) return;
  const command = `moldau configs alter broker ${keptRates.map((name) => `--remove ${name}`).join(' ')}`;
  printNotice(`kept ${keptRates.join(' and ')}, which an operator may have set; to remove: ${command}`);
}
