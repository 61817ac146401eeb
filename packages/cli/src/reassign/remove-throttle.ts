import type { Cluster } from '@moldau/client';
import { liftThrottle } from '@moldau/console';
import { printLine, printNotice } from '../terminal/print.ts';

export interface ThrottleRemoval {
  /** The rates that this command set, if it set a throttle. */
  readonly ownRates?: readonly string[] | undefined;
  /** Keeps stdout free for JSON. */
  readonly json?: boolean;
}

/** Removes the throttle of reassignments if none is running, and prints what was removed and what stays. */
export async function removeThrottle(cluster: Cluster, { ownRates, json }: ThrottleRemoval = {}): Promise<void> {
  const { removed, keptRates } = await liftThrottle(cluster, { ownRates });
  const print = json ? printNotice : printLine;
  for (const { topic, names } of removed)
    print(`removed ${names.join(' and ')} from ${topic === undefined ? 'all brokers' : `topic ${topic}`}`);
  if (keptRates.length === 0) return;
  const command = `moldau configs alter broker ${keptRates.map((name) => `--remove ${name}`).join(' ')}`;
  printNotice(`kept ${keptRates.join(' and ')}, which an operator may have set; to remove: ${command}`);
}
