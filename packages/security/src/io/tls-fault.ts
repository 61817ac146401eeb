/** A TLS configuration error, with its cause and remedy. Neither contains a secret. */
export class TlsFault extends Error {
  readonly what: string;
  readonly hint: string;

  constructor(what: string, hint: string) {
    super(`${what}; ${hint}`);
    this.what = what;
    this.hint = hint;
  }
}
