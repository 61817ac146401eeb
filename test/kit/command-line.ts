import yargs, { type Options } from 'yargs';

const EXIT_USAGE = 64;

/**
 * What `npm run COMMAND` was given: options, and `words` without dashes in `_`. Answers `--help`, and what makes no sense
 * in one line.
 */
export function commandLine<const Named extends Readonly<Record<string, Options>>>(
  command: string,
  options: Named,
  words: readonly string[] = [],
) {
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
      if (wrong !== undefined) throw new Error(`--${wrong}: a number is wanted`);
      return true;
    })
    .fail((message) => exitWithUsageError(`${message}; npm run ${command} -- --help tells what there is`))
    .parseSync();
}

/** Ends the command: its user has to say something else. */
export function exitWithUsageError(what: string): never {
  process.stderr.write(`${what}\n`);
  process.exit(EXIT_USAGE);
}
