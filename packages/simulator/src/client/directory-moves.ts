import { Cluster } from '@moldau/client';
import { type Ports, runAfter, sleep } from '@moldau/core';
import type { ClusterWorld } from '../cluster/cluster-world.ts';
import { logDirsOf } from '../cluster/node-options.ts';
import { FAULTS_END } from '../run/party.ts';
import { attempt } from './attempt.ts';

const REQUEST_TIMEOUT_MS = 1000;

/**
 * Starts an operator who moves random replicas of all topics between log directories through the SDK.
 * `pauseMs` is the mean pause between two moves.
 */
export function startMoves(world: ClusterWorld, pauseMs: number): void {
  world.addClient().start((ports) => {
    const { random } = ports;
    const cluster = new Cluster({ bootstrap: world.addresses, defaultApiTimeoutMs: REQUEST_TIMEOUT_MS }, ports);
    const next = () => {
      if (world.scheduler.now >= FAULTS_END) return;
      void attempt(moveOne(world, cluster, ports, logDirsOf(world.options)));
      runAfter(ports, random.next() * 2 * pauseMs, next);
    };
    next();
  });
}

async function moveOne(world: ClusterWorld, { admin }: Cluster, ports: Ports, paths: readonly string[]): Promise<void> {
  const { random } = ports;
  const pick = <Item>(items: readonly Item[]) => items[random.integer(items.length)]!;
  if (world.image.topics.size === 0) return;
  const { name: topic, partitions } = pick([...world.image.topics.values()]);
  const { topicId, partition, replicas } = pick(partitions);
  const broker = pick(replicas);
  const log = world.nodeOn(world.members[broker - 1]!.machine)?.logs.get(topicId, partition);
  const source = log?.directory;
  await admin.alterReplicaLogDir({ broker, topic, partition, path: pick(paths) });
  if (random.next() < 0.1) await admin.describeLogDirs({ replicas: true });
  await sleep(ports, REQUEST_TIMEOUT_MS);
  if (log?.directory !== source) world.observed('replica moved');
}
