import type { Help } from '../../command.ts';
import { applyMirrorChange } from '../../mirror/apply-mirror-change.ts';
import { type MirrorArguments, mirrorChanges, mirrorOptions } from '../../mirror/mirror-options.ts';

export const options = mirrorOptions;

export const help: Help = {
  positionals: { name: 'The name of the mirror' },
  examples: [
    ['Limit the rate', 'moldau mirror alter old --max-rate 20MB'],
    ['Change the password for the source', 'moldau mirror alter old --source-config client.properties'],
  ],
};

/** Options that are not given keep their values. */
export async function run(args: MirrorArguments): Promise<number> {
  const changes = await mirrorChanges(args);
  return applyMirrorChange(args, 'altered', ({ admin }, options) => admin.alterMirror(args.name, changes, options));
}
