/** A setting of TLS that cannot be honoured: what is wrong, and the line that mends it. Neither holds a secret. */
export class TlsFault extends Error {
  readonly what: string;
  readonly hint: string;

  constructor(what: string, hint: string) {
    super(`${what}; ${hint}`);
    this.what = what;
    this.hint = hint;
  }
}
