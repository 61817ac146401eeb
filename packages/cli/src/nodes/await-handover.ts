import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster } from '@moldau/client';
import { printNotice } from '../terminal/print.ts';
import { currentNodes } from './watch-nodes.ts';

const HANDOVER_MS = 3_000;
const POLL_MS = 50;

/** Gives the controller a moment to move the leaderships of a node with a grant. A controlled shutdown moves the rest. */
export async function awaitHandover(cluster: Cluster, id: number): Promise<void> {
  for (const end = performance.now() + HANDOVER_MS; performance.now() < end; await sleep(POLL_MS)) {
    const nodes = await currentNodes(cluster).catch(() => undefined);
    if (nodes !== undefined && nodes.get(id)?.maintenance?.hasHandedOver !== false) return;
  }
  printNotice(`warning: node ${id} may still have leaderships; stop it with SIGTERM, so that it hands them over`);
}
