import type { LogDirDescription } from '@moldau/client';
import { connectMoldau, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, INT32_MAX, jsonOption } from '../../command.ts';
import { CommandFailure } from '../../command-failure.ts';
import { formatByteSize } from '../../terminal/byte-size.ts';
import { printJson, printLine, printTable } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  broker: { type: 'number', max: INT32_MAX, describe: 'Show only the directories of this broker' },
  replicas: { type: 'boolean', default: false, describe: 'List the replicas in each directory' },
  ...jsonOption,
} as const;

export const help: Help = {
  examples: [
    ['Show the log directories of all running brokers', 'moldau logdirs'],
    ['Show where broker 2 keeps its replicas', 'moldau logdirs --broker 2 --replicas'],
  ],
};

export async function run(args: Arguments<typeof options>): Promise<void> {
  await using cluster = await connectMoldau('moldau logdirs', args);
  const all = await cluster.admin.describeLogDirs({ replicas: true });
  const dirs = all.filter(({ broker }) => broker === (args.broker ?? broker)).sort((a, b) => a.broker - b.broker);
  if (dirs.length === 0) throw new CommandFailure('rejected', `broker ${args.broker} is not running`);
  if (dirs.every(({ path }) => path === '')) throw dirs[0]!.error;
  if (args.json)
    return printJson(
      dirs.map(({ error, ...dir }) => ({ ...dir, state: stateOf({ ...dir, error }), error: error?.message ?? null })),
    );
  if (args.replicas) printTable([['broker', 'directory', 'replica', 'size'], ...dirs.flatMap(replicaRows)]);
  else printTable([['broker', 'directory', 'state', 'replicas', 'size', 'disk'], ...dirs.map(directoryRow)]);
  for (const { broker, error } of dirs) if (error !== undefined) printLine(`broker ${broker}: ${error.message}`);
  for (const { broker, path, replicas } of dirs)
    for (const { topic, partition, bytes } of replicas.filter(({ future }) => future))
      printLine(`broker ${broker}: ${topic}-${partition} is moving to ${path}, ${formatByteSize(bytes)} copied`);
}

function stateOf({ path, error, cordoned }: LogDirDescription): string {
  if (error !== undefined) return path === '' ? 'unknown' : 'offline';
  return cordoned ? 'cordoned' : 'online';
}

function directoryRow(dir: LogDirDescription): (string | number)[] {
  const { broker, path, error, totalBytes, usableBytes } = dir;
  const replicas = dir.replicas.filter(({ future }) => !future);
  const size = error === undefined ? formatByteSize(replicas.reduce((sum, { bytes }) => sum + bytes, 0)) : '-';
  const disk =
    totalBytes > 0 ? `${Math.round(100 - (100 * usableBytes) / totalBytes)}% of ${formatByteSize(totalBytes)}` : '-';
  return [broker, path || '-', stateOf(dir), path === '' ? '-' : replicas.length, size, disk];
}

function replicaRows({ broker, path, replicas }: LogDirDescription): (string | number)[][] {
  return replicas
    .filter(({ future }) => !future)
    .sort((a, b) => a.topic.localeCompare(b.topic) || a.partition - b.partition)
    .map(({ topic, partition, bytes }) => [
      broker,
      path,
      `${topic}-${partition}`,
      bytes < 0 ? 'offline' : formatByteSize(bytes),
    ]);
}
