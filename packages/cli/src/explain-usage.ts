import type { CommandEntry, Options } from './command.ts';

/** Options of Kafka's older tools, with their replacements. */
const replaced: Readonly<Record<string, string>> = {
  zookeeper: 'there is no ZooKeeper here; name any live broker with --bootstrap HOST:PORT',
  'broker-list': 'name any live broker with --bootstrap HOST:PORT',
};

/** Rewrites a yargs error as one line that names the unknown word and suggests the closest valid one. */
export async function explainUsage(
  errorMessage: string,
  words: readonly string[],
  reached: { readonly form: string; readonly commands: readonly CommandEntry[]; readonly options: Options },
): Promise<string> {
  const commands = reached.commands.map(({ usage }) => usage.replace(/ .*/, ''));
  const unknowns = /^Unknown arguments?: (.+)/.exec(errorMessage)?.[1]?.split(', ') ?? [];
  // If the command is unknown, so are its options. Report the command.
  const unknown = (commands.length > 0 && words.find((word) => unknowns.includes(word))) || unknowns[0];
  if (unknown === undefined) {
    if (errorMessage.startsWith('which command')) return `which command? One of ${commands.join(', ')}`;
    return (
      explainValue(errorMessage) ??
      (errorMessage.startsWith('Not enough') ? `a word is missing: ${reached.form}` : errorMessage)
    );
  }
  if (words.includes(unknown)) {
    if (commands.length === 0) return `'${unknown}' is one word too many: ${reached.form}`;
    return `no command '${unknown}'${await suggestion(unknown, commands, '')}`;
  }
  const reason = replaced[unknown];
  if (reason !== undefined) return `--${unknown}: ${reason}`;
  return `no option --${unknown}${await suggestion(unknown, Object.keys(reached.options), '--')}`;
}

/** Explains a missing option or an invalid value. Returns undefined for other errors. */
function explainValue(errorMessage: string): string | undefined {
  const missing = /^Missing required arguments?: ([^,]+)/.exec(errorMessage)?.[1];
  if (missing !== undefined) return `--${missing} is missing`;
  const empty = /^Not enough arguments following: (.+)/.exec(errorMessage)?.[1];
  if (empty !== undefined) return `--${empty}: give it a value`;
  const [, name, given, choices] = /Argument: (.+?), Given: "(.*?)", Choices: (.*)/.exec(errorMessage) ?? [];
  return choices && `--${name} ${given}: give it one of ${choices.replaceAll('"', '')}`;
}

async function suggestion(typed: string, names: readonly string[], prefix: string): Promise<string> {
  const { nearestName } = await import('@moldau/core');
  const nearest = nearestName(typed, names);
  return nearest === undefined ? '; --help lists them' : `; did you mean ${prefix}${nearest}?`;
}
