/** The exit codes of a command that does not succeed. */
export const Exit = {
  /** The command was attempted and failed. */
  failed: 1,
  /** The command was rejected before it changed anything. */
  rejected: 2,
  /** The command line is invalid. */
  usage: 64,
} as const;

/** Whether an error with this name means that the cluster rejected the request as invalid and changed nothing. */
export function isRejection(error: string): boolean {
  return /^(?:INVALID_|TOPIC_ALREADY_EXISTS$|UNKNOWN_TOPIC|RESOURCE_NOT_FOUND$|POLICY_VIOLATION$)/.test(error);
}

/** An expected error, printed without a stack trace. Its message names the cause and the remedy. */
export class CommandFailure extends Error {
  override readonly name = 'CommandFailure';
  readonly exitCode: number;

  /** One line for each cause. A line break within a line comes from user input, and is escaped when it is printed. */
  readonly lines: readonly string[];

  constructor(end: keyof typeof Exit, message: string | readonly string[]) {
    const lines = [message].flat();
    super(lines.join('\n'));
    this.lines = lines;
    this.exitCode = Exit[end];
  }
}
