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
