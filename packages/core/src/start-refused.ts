/**
 * A node cannot start as configured. The message gives the operator the cause and the remedy. The name is public API.
 */
export class StartRefused extends Error {
  override readonly name = 'StartRefused';

  constructor(what: string, hint: string, cause?: unknown) {
    super(`${what}; ${hint}`, cause === undefined ? undefined : { cause });
  }
}

/**
 * A security setting cannot be applied. This is detected before any port is opened or any file is created (invariant
 * W12).
 */
export class InvalidSecuritySetting extends StartRefused {}

/** A port or directory is in use, or the disk is full. A later start with the same settings may succeed. */
export class TemporaryStartFailure extends StartRefused {}

/** The hint for a node whose home directory has lost its state. */
export function lostStateHint(directory: string): string {
  return (
    `while all other voters run, empty ${directory} and any other log directory of this node, and it will copy everything from them. ` +
    'If it has the only replica of a partition, or is the only voter, restore the directory from a backup instead'
  );
}
