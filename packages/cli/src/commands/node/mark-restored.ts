import { resolveConfiguration } from '@moldau/core';
import { configurationSources, markRestored } from '@moldau/server/io';
import { type Arguments, type Help, jsonOption } from '../../command.ts';
import { CommandFailure } from '../../command-failure.ts';
import { printJson, printLine } from '../../terminal/print.ts';

export const options = {
  drill: {
    type: 'boolean',
    default: false,
    describe: 'Make the copy part of a new cluster that can run beside the original. This cannot be undone',
  },
  ...jsonOption,
} as const;

export const help: Help = {
  positionals: { file: "The node's .properties file" },
  examples: [
    ['Mark a copy before its first start', 'moldau node mark-restored node-1.properties'],
    ['Mark a copy for a restore drill', 'moldau node mark-restored drill-1.properties --drill'],
  ],
};

/** Gives the directory a new id, because the copy has forgotten what its node acknowledged after the backup. */
export async function run(args: Arguments<typeof options, { readonly file: string }>): Promise<void> {
  const { directory, nodeId, directoryId, clusterId } = await mark(args.file, args.drill).catch((error: Error) => {
    throw error instanceof CommandFailure ? error : new CommandFailure('rejected', error.message);
  });
  if (args.json) return printJson({ directory, nodeId, directoryId, clusterId });
  printLine(`${directory} of node ${nodeId} is marked as restored, and has the new directory id ${directoryId}`);
  printLine(
    args.drill
      ? `it now belongs to the drill cluster ${clusterId}; mark the other copies too, start them all, and run moldau quorum recover`
      : 'start the node; if a majority of the voters was restored, then run moldau quorum recover',
  );
}

async function mark(file: string, isForDrill: boolean) {
  const { configuration, errors } = resolveConfiguration(configurationSources({ file, sets: [] }, process.env));
  if (errors.length > 0) throw new CommandFailure('rejected', errors);
  return await markRestored(configuration, { isForDrill });
}
