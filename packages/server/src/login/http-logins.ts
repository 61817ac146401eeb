import { ANONYMOUS, type Identity, Secret, type Timer } from '@moldau/core';
import type { Authentication, ClientOrigin, ListenerAuthenticator, PresentedCredential } from '@moldau/security';

/** What came with a request. The first of these counts: name and password, the header, the certificate. */
export interface Credentials {
  readonly user?: string | undefined;
  readonly password?: Secret | undefined;
  /** The header of that name. */
  readonly authorization?: string | undefined;
  /** Who the client's certificate names. */
  readonly certificate?: Identity | undefined;
}

const CERTIFICATE =
  'a client certificate, which its http port takes with HTTP:SSL and listener.name.http.ssl.client.auth';

/** Logs visitors of the http port in, as the users of the client listeners. */
export class HttpLogins {
  /** A client listener wants a login or a certificate, so a visitor has to show one too. */
  readonly isRequired: boolean;
  /** For `WWW-Authenticate`. */
  readonly challenges: readonly string[];
  readonly #logins: ListenerAuthenticator;

  constructor(logins: ListenerAuthenticator, isRequired: boolean) {
    this.#logins = logins;
    this.isRequired = isRequired;
    this.challenges = [
      ...(logins.acceptsPasswords ? ['Basic realm="moldau", charset="UTF-8"'] : []),
      ...(logins.acceptsTokens ? ['Bearer realm="moldau"'] : []),
    ];
  }

  /** `refused` is one sentence for the visitor. A wrong password or token is in the audit log, and answered late. */
  logIn(
    credentials: Credentials,
    from: ClientOrigin,
  ): Promise<{ readonly login: Authentication } | { readonly refused: string }> {
    const shown = this.challenges.length > 0 ? shownIn(credentials) : undefined;
    if (shown !== undefined)
      return new Promise((resolve) =>
        this.#logins.check(shown, from, (answer) =>
          resolve(answer.kind === 'accepted' ? { login: answer.login } : { refused: answer.message }),
        ),
      );
    const identity = credentials.certificate ?? (this.isRequired ? undefined : ANONYMOUS);
    const wanted = this.challenges.length > 0 ? 'a login' : CERTIFICATE;
    return Promise.resolve(identity === undefined ? { refused: `this node wants ${wanted}` } : { login: { identity } });
  }

  /** `ended` comes once: when the user's credential is changed or removed, or the token is over. */
  watch(login: Authentication, ended: () => void): Timer {
    if (login.isCurrent?.() === false) return this.#logins.after(0, ended);
    const watch = this.#logins.watch(login, this.#logins.lifetimeMs(login), () => {
      watch.cancel();
      ended();
    });
    return watch;
  }
}

function shownIn({ user, password, authorization }: Credentials): PresentedCredential | Secret | undefined {
  if (user !== undefined) return { user, password: password ?? new Secret('') };
  return authorization === undefined ? undefined : new Secret(authorization);
}
