import { renameSync, rmSync, writeFileSync } from 'node:fs';
import type { Cut } from '@moldau/console';
import { splitAddress } from '@moldau/core';
import type { ClusterNode } from '../cluster/cluster-file.ts';
import { cutFileOf, signalNode } from '../cluster/node-process.ts';

/**
 * Simulates network cuts: writes a file for each node with the peer ports that it must not connect to, and signals the
 * node to read it (see `server/src/io/net/follow-cuts.ts`).
 */
export function publishCuts(nodes: readonly ClusterNode[], cuts: readonly Cut[]): void {
  for (const node of nodes) {
    const file = cutFileOf(node);
    const others = nodes.filter(({ id }) => cuts.some(({ from, to }) => from === node.id && to === id));
    if (others.length === 0) rmSync(file, { force: true });
    else {
      const ports = others.map(({ peer }) => splitAddress(peer).port);
      writeFileSync(`${file}.next`, JSON.stringify({ pid: process.pid, ports }));
      renameSync(`${file}.next`, file);
    }
    signalNode(node, 'SIGURG');
  }
}
