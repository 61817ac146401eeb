import type { Arguments, Help } from '../../command.ts';
import { CommandFailure } from '../../command-failure.ts';
import { applyMirrorChange } from '../../mirror/apply-mirror-change.ts';
import { mirrorChanges, mirrorOptions } from '../../mirror/mirror-options.ts';
import { listEdits, patterns } from '../../mirror/pattern-options.ts';

export const options = {
  ...mirrorOptions,
  'add-exclude': { ...patterns, describe: 'Patterns of topics to leave out, besides the default of --exclude' },
  prefix: { type: 'string', describe: 'Put this before the name of each topic' },
} as const;

export const help: Help = {
  positionals: { name: 'A name for the mirror' },
  examples: [
    ['See what would be copied', "moldau mirror create old --source kafka1:9092 --topics '.*' --dry-run"],
    [
      'Copy some topics from a secured cluster',
      'moldau mirror create old --source kafka1:9093 --source-config client.properties --topics orders',
    ],
  ],
};

export async function run(args: Arguments<typeof options, { readonly name: string }>): Promise<number> {
  if (args.yes && !args.adopt) throw new CommandFailure('usage', '--yes requires --adopt');
  const { bootstrapServers, topics = [], ...rest } = await mirrorChanges(args);
  if (bootstrapServers === undefined) throw new CommandFailure('usage', '--source is missing');
  if (topics.length === 0) throw new CommandFailure('usage', "--topics is missing; --topics '.*' copies all topics");
  const mirror = { ...rest, ...listEdits(args), name: args.name, bootstrapServers, topics, prefix: args.prefix ?? '' };
  return applyMirrorChange(args, 'created', mirror, ({ admin }, options) => admin.createMirror(mirror, options));
}
