import { describeSettings } from '@moldau/operations';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import type { Arguments } from '../../command.ts';
import { printJson, printTable } from '../../terminal/print.ts';
import { configResource } from './config-resource.ts';

export const options = {
  ...connectOptions,
  all: { type: 'boolean', default: false, describe: 'Defaults too' },
  json: { type: 'boolean', default: false },
} as const;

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
