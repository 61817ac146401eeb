import { Errors, MoldauError, type Random } from '@moldau/core';
import type { ApiName, RequestInputOf, ResponseOf } from '@moldau/kafka-protocol';
import { plainClient, scramClient } from '@moldau/security';
import { brokerError, KafkaClientError, oneLine } from './kafka-client-error.ts';
import type { SaslSettings } from './settings.ts';

type Send = <Name extends ApiName>(api: Name, request: RequestInputOf<Name>) => Promise<ResponseOf<Name>>;

/**
 * Runs a SASL exchange, on a new connection or again on an authenticated one (KIP-368). Returns the lifetime of the
 * session in milliseconds, or 0 if it never expires.
 */
export async function authenticate(send: Send, address: string, sasl: SaslSettings, random: Random): Promise<number> {
  const { mechanism, username, password } = sasl;
  const rejected = (why: string) => new KafkaClientError('authentication', `${address} ${why}`);
  const handshake = await send('saslHandshake', { mechanism });
  if (handshake.errorCode === Errors.ILLEGAL_SASL_STATE)
    throw rejected('does not use SASL; set security.protocol to PLAINTEXT or SSL, or connect to another listener');
  if (handshake.errorCode === Errors.UNSUPPORTED_SASL_MECHANISM)
    throw rejected(
      `does not offer ${mechanism}; set sasl.mechanism to one that it offers (${oneLine(handshake.mechanisms.join(', ')) || 'none'})`,
    );
  if (handshake.errorCode !== Errors.NONE) throw brokerError(handshake.errorCode, `SASL handshake with ${address}`);
  const exchange =
    mechanism === 'PLAIN' ? plainClient(username, password) : scramClient(mechanism, username, password, random);
  let lifetimeMs = 0;
  for (let token: Buffer | undefined = exchange.first; token !== undefined; ) {
    const response: ResponseOf<'saslAuthenticate'> = await send('saslAuthenticate', { authBytes: token });
    // The broker's own message is left out, because it could repeat what it was sent.
    if (response.errorCode === Errors.SASL_AUTHENTICATION_FAILED)
      throw rejected(`rejected the ${mechanism} authentication of user '${username}': wrong user name or password`);
    if (response.errorCode !== Errors.NONE) throw brokerError(response.errorCode, `authentication with ${address}`);
    lifetimeMs = response.sessionLifetimeMs;
    try {
      token = exchange.next(response.authBytes);
    } catch (error) {
      throw error instanceof MoldauError ? rejected(`is not trusted: ${error.parts().what}`) : error;
    }
  }
  return lifetimeMs;
}
