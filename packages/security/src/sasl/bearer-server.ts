import { Secret } from '@moldau/core';
import {
  type AuthenticationFailure,
  type AuthenticationResult,
  fromSaslName,
  rejected,
  type ServerExchange,
  textOf,
} from './exchange.ts';

/** Validates a token and determines its user. `done` is called once. */
export type ValidateToken = (token: Secret, done: (result: AuthenticationResult) => void) => void;

const INVALID_TOKEN = Buffer.from('{"status":"invalid_token"}');

/**
 * The server side of OAUTHBEARER (RFC 7628). An invalid token first gets an error challenge, and is rejected after the
 * client acknowledges it.
 */
export function bearerServer(validateToken: ValidateToken): ServerExchange {
  let pendingFailure: AuthenticationFailure | undefined;
  return {
    take(message, done) {
      if (pendingFailure !== undefined) return done(pendingFailure);
      const [header = '', ...pairs] = textOf(message)?.split('\x01', 100) ?? [];
      const [isHeader, authzid] = /^n,(?:a=([^,]+))?,$/.exec(header) ?? [];
      const [, token] = /^auth=Bearer +(\S+)$/i.exec(pairs.find((pair) => pair.startsWith('auth=')) ?? '') ?? [];
      if (!isHeader || !token || pairs.at(-1) !== '' || pairs.at(-2) !== '')
        return done(rejected('the message of OAUTHBEARER is malformed'));
      validateToken(new Secret(token), (result) => {
        if (result.kind === 'rejected') {
          if (result.isRetriable) return done(result);
          pendingFailure = result;
          return done({ kind: 'challenge', token: INVALID_TOKEN, failure: result });
        }
        const { principal } = result.authentication.identity;
        const user = principal.slice('User:'.length);
        done(
          authzid && fromSaslName(authzid) !== user
            ? rejected('the authorization id differs from the user name', user)
            : result,
        );
      });
    },
  };
}
