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

/** Options of `kafka-storage.sh format`, with their replacements. */
const replacedInFormat: Readonly<Record<string, string>> = {
  'cluster-id': 'Moldau generates the cluster id; to choose one, give --set cluster.id=ID',
  'initial-controllers':
    'list the founders in controller.quorum.voters=1@HOST:PORT,…, without directory ids, and start them; they need no formatting',
  'no-initial-controllers': 'a node that joins needs no formatting; run moldau server FILE --join HOST:PORT',
  config: 'give the file without an option, as in moldau node format FILE --standalone',
  'add-scram': 'give it at the first start of each controller, as in moldau server FILE --add-scram …',
  'ignore-formatted': 'a node formats only an empty directory when it starts, so leave this step out',
  'release-version': 'a new cluster chooses its feature levels by itself, so leave this option out',
  feature: 'a new cluster chooses its feature levels by itself, so leave this option out',
};
const shortInFormat: Readonly<Record<string, string>> = {
  t: 'cluster-id',
  I: 'initial-controllers',
  N: 'no-initial-controllers',
  c: 'config',
  S: 'add-scram',
  g: 'ignore-formatted',
  r: 'release-version',
  f: 'feature',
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
  const ofFormat = reached.form.includes(' format ') ? explainFormat(words) : [];
  if (ofFormat.length > 0) return ofFormat.join('. ');
  if (words.includes(unknown)) {
    const shown = unknown.replace(/:\/\/.*@/s, '://…@'); // A URL may contain a password.
    if (commands.length === 0) return `unexpected argument '${shown}'; usage: ${reached.form}`;
    return `unknown command '${shown}'${await suggestion(unknown, commands, '')}`;
  }
  const reason = replaced[unknown];
  if (reason !== undefined) return `--${unknown}: ${reason}`;
  return `unknown option --${unknown}${await suggestion(unknown, Object.keys(reached.options), '--')}`;
}

/** Explains all options of a pasted `kafka-storage.sh format` command at once. */
function explainFormat(words: readonly string[]): string[] {
  return words.flatMap((word) => {
    const [option, long, short = ''] = /^--([\w-]+)|^-(\w)$/.exec(word) ?? [];
    const name = long ?? shortInFormat[short] ?? '';
    return Object.hasOwn(replacedInFormat, name) ? `${option}: ${replacedInFormat[name]}` : [];
  });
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
