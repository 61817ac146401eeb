import yargs, { type Options } from 'yargs';
import { ignoreCallerSettings } from './caller-settings.ts';

const EXIT_USAGE = 64;

/**
 * Parses the arguments of `npm run COMMAND`. `words` are the allowed positional arguments, which are returned in `_`.
 * It handles `--help`, and exits with a one-line message if the arguments are invalid. The arguments alone
 * configure a suite, so it also removes the caller's settings from the environment.
 */
export function commandLine<const Named extends Readonly<Record<string, Options>>>(
  command: string,
  options: Named,
  words: readonly string[] = [],
) {
  ignoreCallerSettings();
  return yargs(process.argv.slice(2))
    .scriptName(`npm run ${command} --`)
    .usage(`$0 ${words.map((word) => `[${word}] `).join('')}[options]`)
    .options(options)
    .strictOptions()
    .version(false)
    .check((given) => {
      const unknown = given._.find((word) => !words.includes(String(word)));
      if (unknown !== undefined) throw new Error(`Unknown argument: ${unknown}`);
      const wrong = Object.keys(options).find((name) => Number.isNaN(given[name]));
      if (wrong !== undefined) throw new Error(`--${wrong} must be a number`);
      return true;
    })
    .fail((message) => exitWithUsageError(`${message}; see npm run ${command} -- --help`))
    .parseSync();
}

/** Prints the message and exits with the status for invalid usage. */
export function exitWithUsageError(message: string): never {
  process.stderr.write(`${message}\n`);
  process.exit(EXIT_USAGE);
}
