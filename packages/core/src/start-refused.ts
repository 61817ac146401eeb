/** A node that must not start as it is: what is wrong, and what to do about it, in one line for the person who starts it. */
export class StartRefused extends Error {
  override readonly name = 'StartRefused';

  constructor(what: string, hint: string, cause?: unknown) {
    super(`${what}; ${hint}`, cause === undefined ? undefined : { cause });
  }
}

/** A setting of security cannot be honoured (W12). That is found before anything is opened or made. */
export class InvalidSecuritySetting extends StartRefused {}
