import { describeSettings } from '@moldau/operations';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, jsonOption } from '../../command.ts';
import { printJson, printTable } from '../../terminal/print.ts';
import { configResource } from './config-resource.ts';

export const options = {
  ...connectOptions,
  all: { type: 'boolean', default: false, describe: 'Include settings that have their default value' },
  ...jsonOption,
} as const;

export const help: Help = {
  positionals: {
    type: 'The resource type: topic, group or broker',
    name: 'The topic name, group id or broker id; omit the broker id for the cluster-wide default',
  },
  examples: [
    ['Show the overrides of a topic', 'moldau configs describe topic orders'],
    ['Show every setting of broker 1', 'moldau configs describe broker 1 --all'],
  ],
};

type Words = { readonly type: string; readonly name?: string };

export async function run(args: Arguments<typeof options, Words>): Promise<void> {
  const resource = configResource(args);
  await using cluster = await connectCluster(args);
  const settings = await describeSettings(cluster, resource, args.all);
  if (args.json) return printJson(settings);
  const shown = settings.entries.map(({ name, value, source, sensitive }) => [
    name,
    sensitive ? '(hidden)' : value,
    source,
  ]);
  printTable([['name', 'value', 'set by'], ...shown.sort()]);
}
