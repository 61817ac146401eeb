import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, ReplicaLogDir, TopicPartition } from '@moldau/client';
import { partitionName } from '@moldau/core';
import { isSamePath } from '@moldau/metadata';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, INT32_MAX, jsonOption } from '../../command.ts';
import { CommandFailure, Exit } from '../../command-failure.ts';
import { printJson, printLine, printNotice } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  broker: { type: 'number', max: INT32_MAX, describe: 'The broker that has the replicas' },
  to: {
    type: 'string',
    describe: "The target directory, as moldau logdirs shows it; a replica's own cancels its move",
  },
  wait: { type: 'boolean', default: false, describe: 'Wait until the replicas have moved' },
  ...jsonOption,
} as const;

export const help: Help = {
  positionals: { replicas: 'The partitions whose replicas move, such as web-0' },
  examples: [['Move a replica to another disk', 'moldau logdirs move web-0 --broker 2 --to /mnt/b/moldau --wait']],
};

const POLL_MS = 250;

interface Move extends ReplicaLogDir {
  state: 'moving' | 'moved' | 'failed';
  error: string | null;
}

export async function run(args: Arguments<typeof options, { readonly replicas: readonly string[] }>): Promise<number> {
  const { broker, to: path } = args;
  if (broker === undefined || !path)
    throw new CommandFailure(
      'usage',
      'name the broker with --broker and the directory with --to; moldau logdirs lists both',
    );
  const partitions = args.replicas.map(parsePartition);
  await using cluster = await connectCluster(args);
  const moves: Move[] = [];
  for (const partition of partitions) {
    const move = { ...partition, broker, path };
    const error = await cluster.admin.alterReplicaLogDir(move).then(
      () => null,
      (error: Error) => error.message,
    );
    moves.push({ ...move, state: error === null ? 'moving' : 'failed', error });
  }
  while ((await refresh(cluster, broker, moves)) && args.wait) await sleep(POLL_MS);
  if (args.json) printJson(moves);
  for (const { topic, partition, state, error } of args.json ? [] : moves) {
    if (error !== null) printNotice(`moldau: ${error}`);
    else printLine(`${topic}-${partition} ${state === 'moved' ? 'is in' : 'is moving to'} ${path} on broker ${broker}`);
  }
  return moves.some(({ state }) => state === 'failed') ? Exit.failed : 0;
}

function parsePartition(name: string): TopicPartition {
  const [, topic, partition] = /^(.+)-(\d{1,9})$/.exec(name) ?? [];
  if (topic === undefined) throw new CommandFailure('usage', `'${name}' is no partition; write it like ${name}-0`);
  return { topic, partition: Number(partition) };
}

/** Updates the state of the moves. Returns whether one is still running. */
async function refresh(cluster: Cluster, broker: number, moves: readonly Move[]): Promise<boolean> {
  const running = moves.filter(({ state }) => state === 'moving');
  if (running.length === 0) return false;
  const dirs = (await cluster.admin.describeLogDirs({ replicas: true })).filter((dir) => dir.broker === broker);
  if (dirs[0]?.path === '') throw dirs[0].error;
  const target = dirs.find(({ path, error }) => error === undefined && isSamePath(running[0]!.path, path));
  const there = new Map(target?.replicas.map(({ topic, partition, future }) => [`${topic}-${partition}`, future]));
  for (const move of running) {
    const name = partitionName(move);
    if (there.get(name) === false) move.state = 'moved';
    if (there.has(name)) continue;
    move.state = 'failed';
    move.error = `the move of ${name} was canceled or has failed; the log of broker ${broker} has the cause`;
  }
  return moves.some(({ state }) => state === 'moving');
}
