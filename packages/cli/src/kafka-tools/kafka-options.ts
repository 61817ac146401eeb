import { CommandFailure } from '../command-failure.ts';
import { printNotice } from '../terminal/print.ts';

/** The supported options of one of Kafka's tools, without their dashes. */
export interface KnownOptions {
  readonly flags: readonly string[];
  readonly values: readonly string[];
  /** By flag, a word that may follow it and is ignored, as in `--cluster kafka-cluster`. */
  readonly ignoredAfter?: Readonly<Record<string, string>>;
}

/** One option of a command line. A flag has no value. */
export interface GivenOption {
  readonly name: string;
  readonly value: string | undefined;
}

/** All tools take the address of the cluster, and a file of client settings. */
export const CONNECTION_OPTIONS = ['bootstrap-server', 'broker-list', 'command-config'];

/** The parsed command line of one of Kafka's tools. */
export class KafkaOptions {
  #given: GivenOption[] = [];

  /**
   * Throws a CommandFailure for an unsupported option, because a script must not continue as if it had been applied.
   */
  constructor(tool: string, known: KnownOptions, words: readonly string[]) {
    const left = [...words];
    for (let word = left.shift(); word !== undefined; word = left.shift()) {
      const [, name = '', inline] = /^--?([a-z][\w.-]*)(?:=(.*))?$/s.exec(word) ?? [];
      const ignored = known.ignoredAfter?.[name];
      if (known.flags.includes(name) && (inline === undefined || inline === ignored)) {
        if (ignored !== undefined && left[0] === ignored) left.shift();
        this.#given.push({ name, value: undefined });
      } else if (known.values.includes(name)) {
        const value = inline ?? left.shift();
        if (value === undefined) throw usage(`${tool} ${word} requires a value`);
        this.#given.push({ name, value });
      } else if (known.flags.includes(name)) throw usage(`${tool} --${name} takes no value`);
      else throw unknown(tool, word.replace(/(?<=.)=.*/s, ''), known); // the value may be a password
    }
  }

  /** Whether a flag, or an option with a value, was given. */
  has(name: string): boolean {
    return this.#given.some((option) => option.name === name);
  }

  /** Returns the given options that have one of these names, in command-line order. */
  inOrder(names: readonly string[]): GivenOption[] {
    return this.#given.filter(({ name }) => names.includes(name));
  }

  all(name: string): string[] {
    return this.inOrder([name]).flatMap(({ value }) => value ?? []);
  }

  /** Throws a CommandFailure if the option has several different values, as Kafka's tools do. */
  value(name: string): string | undefined {
    const [value, ...others] = new Set(this.all(name));
    if (others.length > 0) throw usage(`--${name} can be given only once`);
    return value;
  }

  /** Like `value`, and throws if the option is missing. */
  required(name: string): string {
    const value = this.value(name);
    if (value === undefined) throw usage(`--${name} is missing`);
    return value;
  }

  /**
   * Returns the one action that was given, such as `create`. `actions` lists the options that apply to each action, and
   * `harmless` those that are ignored with a warning. Any other option is rejected, because ignoring it would change
   * what the command does.
   */
  action<Action extends string>(
    actions: Readonly<Record<Action, readonly string[]>>,
    harmless?: Readonly<Partial<Record<NoInfer<Action>, readonly string[]>>>,
  ): Action {
    const names = Object.keys(actions) as Action[];
    const [action, ...others] = names.filter((name) => this.has(name));
    if (action === undefined || others.length > 0)
      throw usage(`give exactly one action: ${names.map((name) => `--${name}`).join(' ')}`);
    const applicable = [action, ...actions[action], ...CONNECTION_OPTIONS];
    for (const name of harmless?.[action] ?? []) if (!applicable.includes(name)) this.drop(name, action);
    const stray = this.#given.find(({ name }) => !applicable.includes(name));
    if (stray !== undefined) throw usage(`--${stray.name} does not apply to --${action}`);
    return action;
  }

  /** Removes the option, with a warning, if `winner` was given too. */
  drop(name: string, winner: string): void {
    if (!this.has(name) || !this.has(winner)) return;
    printNotice(`warning: --${name} has no effect with --${winner}`);
    this.#given = this.#given.filter((option) => option.name !== name);
  }

  /** Throws a CommandFailure if both were given. */
  rejectTogether(one: string, other: string): void {
    if (this.has(one) && this.has(other)) throw contradiction(`--${one}`, `--${other}`);
  }

  /** Translates the given options to arguments of `moldau`. `names` maps Kafka's option names to Moldau's. */
  renamed(names: Readonly<Record<string, string>>): string[] {
    return Object.entries(names).flatMap(([theirs, ours]) =>
      this.inOrder([theirs]).flatMap(({ value }) => (value === undefined ? `--${ours}` : optionWords(ours, value))),
    );
  }

  /** Like `renamed`, for options that have the same name in both tools. */
  same(...names: readonly string[]): string[] {
    return this.renamed(Object.fromEntries(names.map((name) => [name, name])));
  }
}

/**
 * Returns the arguments for an option. A value with a leading dash is joined by `=`, or it would look like an option.
 */
export function optionWords(name: string, value: string): string[] {
  return value.startsWith('-') ? [`--${name}=${value}`] : [`--${name}`, value];
}

export function usage(message: string): CommandFailure {
  return new CommandFailure('usage', message);
}

export function contradiction(one: string, other: string): CommandFailure {
  return usage(`${one} and ${other} contradict each other; give one of them`);
}

function unknown(tool: string, word: string, { flags, values }: KnownOptions): CommandFailure {
  const names = [...flags, ...values].map((name) => `--${name}`).join(' ');
  return usage(`${tool} ${word}: unsupported option; the supported options are ${names}`);
}
