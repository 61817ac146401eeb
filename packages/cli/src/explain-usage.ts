import type { CommandEntry, Options } from './command.ts';

/** Options of Kafka's tools, with their replacements. */
const replaced: Readonly<Record<string, string>> = {
  zookeeper: 'Moldau does not use ZooKeeper; give any running broker with --bootstrap HOST:PORT',
  'broker-list': 'give any running broker with --bootstrap HOST:PORT',
  'allow-principal': 'moldau acls calls this option --allow',
  'deny-principal': 'moldau acls calls this option --deny',
  'allow-host': 'moldau acls calls this option --host',
  'deny-host': 'moldau acls calls this option --host',
  'resource-pattern-type': 'moldau acls takes names literally, or as prefixes with --prefixed',
};

/** Rewrites a yargs error as one line that names the unknown word and suggests the closest valid one. */
export async function explainUsage(
  errorMessage: string,
  words: readonly string[],
  reached: { readonly form: string; readonly commands: readonly CommandEntry[]; readonly options: Options },
): Promise<string> {
  const commands = reached.commands.map(({ usage }) => usage.replace(/ .*/, ''));
  const unknowns = /^Unknown arguments?: (.+)/.exec(errorMessage)?.[1]?.split(', ') ?? [];
  // yargs reports the options of an unknown command as unknown too, so prefer the word that was meant as the command.
  const unknown = (commands.length > 0 && words.find((word) => unknowns.includes(word))) || unknowns[0];
  if (unknown === undefined) {
    if (errorMessage.startsWith('which command')) return `a command is missing; expected one of ${commands.join(', ')}`;
    return (
      explainValue(errorMessage) ??
      (errorMessage.startsWith('Not enough') ? `an argument is missing; usage: ${reached.form}` : errorMessage)
    );
  }
  if (words.includes(unknown)) {
    if (commands.length === 0) return `unexpected argument '${unknown}'; usage: ${reached.form}`;
    return `unknown command '${unknown}'${await suggestion(unknown, commands, '')}`;
  }
  const reason = replaced[unknown];
  if (reason !== undefined) return `--${unknown}: ${reason}`;
  return `unknown option --${unknown}${await suggestion(unknown, Object.keys(reached.options), '--')}`;
}

/** Explains a missing option or an invalid value. Returns undefined for other errors. */
function explainValue(errorMessage: string): string | undefined {
  const missing = /^Missing required arguments?: ([^,]+)/.exec(errorMessage)?.[1];
  if (missing !== undefined) return `--${missing} is missing`;
  const empty = /^Not enough arguments following: (.+)/.exec(errorMessage)?.[1];
  if (empty !== undefined) return `--${empty} requires a value`;
  const [, name, given, choices] = /Argument: (.+?), Given: "(.*?)", Choices: (.*)/.exec(errorMessage) ?? [];
  return choices && `--${name} ${given}: expected one of ${choices.replaceAll('"', '')}`;
}

async function suggestion(typed: string, names: readonly string[], prefix: string): Promise<string> {
  const { nearestName } = await import('@moldau/core');
  const nearest = nearestName(typed, names);
  return nearest === undefined ? '; --help lists them' : `; did you mean ${prefix}${nearest}?`;
}
