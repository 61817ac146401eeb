/** How a command ends when it does not succeed, as its exit code. */
export const Exit = {
  /** Tried, and it did not work. */
  failed: 1,
  /** Refused before anything was done. */
  refused: 2,
  /** The command line itself is wrong. */
  usage: 64,
} as const;

/** One line for the user: what, why, and what to do. */
export class CommandFailure extends Error {
  override readonly name = 'CommandFailure';
  readonly exitCode: number;

  /** One for each cause. A line break within one of them comes from a user's text, and is escaped when it is printed. */
  readonly lines: readonly string[];

  constructor(end: keyof typeof Exit, message: string | readonly string[]) {
    const lines = [message].flat();
    super(lines.join('\n'));
    this.lines = lines;
    this.exitCode = Exit[end];
  }
}
