import { Errors, type MoldauError, type Random } from '@moldau/core';
import type { ApiName, RequestInputOf, ResponseOf } from '@moldau/kafka-protocol';
import { type ClientExchange, plainClient, scramClient } from '@moldau/security';
import { brokerError, KafkaClientError, oneLine } from './kafka-client-error.ts';
import type { KafkaClientSettings } from './settings.ts';

type Send = <Name extends ApiName>(api: Name, request: RequestInputOf<Name>) => Promise<ResponseOf<Name>>;

/** A SASL exchange, and the user that it authenticates if the client knows its name. */
export interface Login extends ClientExchange {
  readonly username?: string;
  onRejected?(why: string): void;
}

/** Returns the function that begins each SASL exchange, or undefined if the settings have no SASL. */
export function loginsOf(
  { sasl, authenticator }: KafkaClientSettings,
  address: string,
  random: Random,
): (() => Login | Promise<Login>) | undefined {
  if (authenticator !== undefined)
    return async () => {
      const login = await authenticator(address).catch((error) => {
        const reason = oneLine(error instanceof Error ? error.message : String(error));
        throw new KafkaClientError('unreachable', `cannot obtain credentials: ${reason}`);
      });
      if ('rejected' in login) throw new KafkaClientError('authentication', login.rejected);
      return login;
    };
  if (sasl === undefined) return undefined;
  const { mechanism, username, password } = sasl;
  return () => ({
    ...(mechanism === 'PLAIN' ? plainClient(username, password) : scramClient(mechanism, username, password, random)),
    username,
  });
}

/**
 * Runs a SASL exchange, on a new connection or again on an authenticated one (KIP-368). Returns the lifetime of the
 * session in milliseconds, or 0 if it never expires.
 */
export async function authenticate(send: Send, address: string, login: Login, isRenewal: boolean): Promise<number> {
  const { mechanism } = login;
  const rejected = (why: string) => new KafkaClientError('authentication', `${address} ${why}`);
  const handshake = await send('saslHandshake', { mechanism });
  if (handshake.errorCode === Errors.ILLEGAL_SASL_STATE)
    throw rejected('does not use SASL; set security.protocol to PLAINTEXT or SSL, or connect to another listener');
  if (handshake.errorCode === Errors.UNSUPPORTED_SASL_MECHANISM)
    throw rejected(
      `does not offer ${mechanism}; set sasl.mechanism to one that it offers (${oneLine(handshake.mechanisms.join(', ')) || 'none'})`,
    );
  if (handshake.errorCode !== Errors.NONE) throw brokerError(handshake.errorCode, `SASL handshake with ${address}`);

  let lifetimeMs = 0;
  for (let token: Buffer | undefined = login.first; token !== undefined;) {
    const response: ResponseOf<'saslAuthenticate'> = await send('saslAuthenticate', { authBytes: token });
    if (response.errorCode === Errors.SASL_AUTHENTICATION_FAILED) {
      const what = `${mechanism} ${isRenewal ? 'reauthentication' : 'authentication'}`;
      const error = rejected(`rejected the ${what}${describeRejection(login, response.errorMessage ?? '')}`);
      // A connection must keep its principal, so a new one may accept the same credential.
      if (!isRenewal) login.onRejected?.(error.message);
      throw error;
    }
    if (response.errorCode !== Errors.NONE) throw brokerError(response.errorCode, `authentication with ${address}`);
    lifetimeMs = response.sessionLifetimeMs;
    try {
      token = login.next(response.authBytes);
    } catch (error) {
      // The exchange may come from another bundle, which has its own copy of the class.
      const isUntrusted = (error as Error).name === 'MoldauError';
      throw isUntrusted ? rejected(`is not trusted: ${(error as MoldauError).parts().what}`) : error;
    }
  }
  return lifetimeMs;
}

/** The broker's message could repeat what it was sent. A password cannot be removed reliably, so it hides the message. */
function describeRejection({ mechanism, username, redact }: Login, message: string): string {
  if (mechanism !== 'OAUTHBEARER')
    return `${username === undefined ? '' : ` of user '${username}'`}: wrong user name or password`;
  const reason = redact?.(oneLine(message)) ?? '';
  const isVague = reason === '' || reason === '{"status":"invalid_token"}';
  return `: ${isVague ? "the token is invalid or has expired, and the broker's log says why" : reason}`;
}
