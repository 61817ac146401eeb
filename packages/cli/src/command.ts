import type { ArgumentsCamelCase, InferredOptionTypes, Options as YargsOption } from 'yargs';

export type Options = Readonly<Record<string, YargsOption & { readonly max?: number }>>;

/** Kafka keeps numbers of partitions in four bytes, numbers of replicas in two. A wider one would be cut to another. */
export const INT32_MAX = 2 ** 31 - 1;
export const INT16_MAX = 2 ** 15 - 1;

/** What `run` gets: the options declared, camel-cased, and the positional words of the usage line. */
export type Arguments<Declared extends Options, Words = unknown> = ArgumentsCamelCase<
  InferredOptionTypes<{ -readonly [Name in keyof Declared]: Declared[Name] }>
> &
  Words;

/** What `--help` and the command reference show besides the options. */
export interface Help {
  /** A description for each `<argument>` and `[argument]` of the usage line. */
  readonly positionals?: Readonly<Record<string, string>>;
  readonly examples: readonly (readonly [purpose: string, shellCommand: string])[];
}

/** What the file of a command exports. `run` resolves when all is done: to a number where that is the exit code. */
export interface Command {
  readonly options: Options;
  readonly help: Help;
  // biome-ignore lint/suspicious/noExplicitAny: each command declares its own arguments
  run(args: any): Promise<unknown>;
}

/** A command as the help lists it; its file is loaded when it is used. */
export interface CommandEntry {
  /** The words after its parent's: `create <name>`. */
  readonly usage: string;
  readonly summary: string;
  readonly load?: () => Promise<Command>;
  readonly commands?: readonly CommandEntry[];
}
