import { mirrorRow } from '@moldau/operations';
import { connectMoldau, connectOptions } from '../../client/connect-options.ts';
import type { Arguments, Help } from '../../command.ts';
import { printJson, printLine, printTable } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  json: { type: 'boolean', default: false, describe: 'Print JSON: { mirrors }' },
} as const;

export const help: Help = { examples: [['List the mirrors', 'moldau mirror list']] };

export async function run(args: Arguments<typeof options>): Promise<void> {
  await using cluster = await connectMoldau('moldau mirror', args);
  const mirrors = (await cluster.admin.describeMirrors()).map(mirrorRow);
  if (args.json) return printJson({ mirrors });
  if (mirrors.length === 0) return printLine('no mirrors');
  const rows = mirrors.map(({ name, source, topics }) => {
    const copied = topics.filter(({ state }) => state !== 'promoted');
    const isKnown = copied.length > 0 && copied.every(({ lagRecords }) => lagRecords !== null);
    return [
      name,
      source.join(','),
      topics.length,
      topics.length - copied.length,
      isKnown ? copied.reduce((sum, { lagRecords }) => sum + lagRecords!, 0) : '-',
      [...new Set(topics.flatMap(({ faults }) => faults))].join(',') || '-',
    ];
  });
  printTable([['mirror', 'source', 'topics', 'promoted', 'lag', 'faults'], ...rows]);
}
