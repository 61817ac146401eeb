import { ANONYMOUS, type Identity, Secret, type Timer } from '@moldau/core';
import type { Authentication, ClientOrigin, ListenerAuthenticator, PresentedCredential } from '@moldau/security';

/** The credentials of an HTTP request. The order of precedence is user and password, header, certificate. */
export interface Credentials {
  readonly user?: string | undefined;
  readonly password?: Secret | undefined;
  /** The `Authorization` header. */
  readonly authorization?: string | undefined;
  /** The principal of the client certificate. */
  readonly certificate?: Identity | undefined;
}

const CERTIFICATE =
  'a client certificate, which its HTTP port accepts with HTTP:SSL and listener.name.http.ssl.client.auth';

/** Authenticates requests to the HTTP port against the users of the client listeners. */
export class HttpAuthenticator {
  /** Whether requests must authenticate, because a client listener requires SASL or a certificate. */
  readonly isRequired: boolean;
  /** The values of the `WWW-Authenticate` header. */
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

  /**
   * On failure, returns one sentence for the client. A wrong password or token is audited, and the response is delayed.
   */
  logIn(
    credentials: Credentials,
    from: ClientOrigin,
  ): Promise<{ readonly login: Authentication } | { readonly rejected: string; readonly isRetriable?: true }> {
    const presented = this.challenges.length > 0 ? presentedCredentials(credentials) : undefined;
    if (presented !== undefined)
      return new Promise((resolve) =>
        this.#logins.check(presented, from, (result) =>
          resolve(
            result.kind === 'accepted'
              ? { login: result.authentication }
              : { rejected: result.message, ...(result.isRetriable && { isRetriable: true }) },
          ),
        ),
      );
    const identity = credentials.certificate ?? (this.isRequired ? undefined : ANONYMOUS);
    const wanted = this.challenges.length > 0 ? 'authentication' : CERTIFICATE;
    return Promise.resolve(
      identity === undefined ? { rejected: `this node requires ${wanted}` } : { login: { identity } },
    );
  }

  /** Calls `ended` once, when the user's credential is changed or removed, or when the token expires. */
  watch(login: Authentication, ended: () => void): Timer {
    if (login.isCurrent?.() === false) return this.#logins.after(0, ended);
    const watch = this.#logins.watch(login, this.#logins.lifetimeMs(login), () => {
      watch.cancel();
      ended();
    });
    return watch;
  }
}

function presentedCredentials({
  user,
  password,
  authorization,
}: Credentials): PresentedCredential | Secret | undefined {
  if (user !== undefined) return { user, password: password ?? new Secret('') };
  return authorization === undefined ? undefined : new Secret(authorization);
}
