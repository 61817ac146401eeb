import type { Admin } from '@moldau/client';
import { SCHEMAS_TOPIC } from '@moldau/core';
import { namesSchemasTopic } from '@moldau/metadata';
import { connectMoldau, connectOptions } from '../../client/connect-options.ts';
import type { Arguments, Help } from '../../command.ts';
import { printLine, printNotice } from '../../terminal/print.ts';

const SKIP_IDS = 'run moldau schemas skip-ids before producers start';

export const options = connectOptions;

export const help: Help = {
  positionals: { name: 'The name of the mirror' },
  examples: [['Forget the source after all topics are promoted', 'moldau mirror delete old']],
};

export async function run(args: Arguments<typeof options, { readonly name: string }>): Promise<void> {
  await using cluster = await connectMoldau('moldau mirror', args);
  const warning = await schemasWarning(cluster.admin, args.name).catch(
    ({ message }: Error) =>
      `cannot determine whether the mirror has copied ${SCHEMAS_TOPIC} (${message}); if it should have and has not, ${SKIP_IDS}`,
  );
  await cluster.admin.deleteMirror(args.name);
  printLine(`deleted mirror ${args.name}`);
  if (warning !== undefined) printNotice(`warning: ${warning}`);
}

async function schemasWarning(admin: Admin, name: string): Promise<string | undefined> {
  const { options } = (await admin.describeMirrors({ names: [name] }))[0]!;
  const isNamed = namesSchemasTopic({ ...options, excludedTopics: options.exclude }) === 'included';
  if (!isNamed || (await admin.metadata({ internal: true })).topics.some((topic) => topic.name === SCHEMAS_TOPIC))
    return undefined;
  return `the mirror never copied ${SCHEMAS_TOPIC}, and no longer keeps the schema registry read-only; ${SKIP_IDS}`;
}
