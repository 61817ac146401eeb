import type { Command, CommandEntry } from './command.ts';
import { commandTree } from './command-tree.ts';

export interface LoadedCommand {
  /** The words that select the command, such as `moldau topics create`. */
  readonly name: string;
  /** The name with the positional arguments, such as `moldau topics create <name>`. */
  readonly usage: string;
  readonly summary: string;
  /** Undefined for an alias, and for a group of commands such as `moldau topics`. */
  readonly command: Command | undefined;
}

/** Loads every command, in the order of `--help`, for the command reference and for tests. A group precedes its commands. */
export async function loadCommands(
  entries: readonly CommandEntry[] = commandTree,
  parent = 'moldau',
): Promise<LoadedCommand[]> {
  const loaded = entries.map(async ({ usage, summary, load, isAlias, commands = [] }) => {
    const name = `${parent} ${usage.replace(/ .*/, '')}`;
    return [
      { name, usage: `${parent} ${usage}`, summary, command: isAlias ? undefined : await load?.() },
      ...(await loadCommands(commands, name)),
    ];
  });
  return (await Promise.all(loaded)).flat();
}
