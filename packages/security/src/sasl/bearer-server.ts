import { Secret } from '@moldau/core';
import {
  type AuthenticationFailure,
  type AuthenticationResult,
  fromSaslName,
  rejected,
  type ServerExchange,
  textOf,
} from './exchange.ts';

/** Says whose token this is. `done` comes once. */
export type ValidateToken = (token: Secret, done: (verdict: AuthenticationResult) => void) => void;

const INVALID_TOKEN = Buffer.from('{"status":"invalid_token"}');

/** RFC 7628. A bad token is answered with a status, and refused when the client has confirmed that. */
export function bearerServer(judge: ValidateToken): ServerExchange {
  let told: AuthenticationFailure | undefined;
  return {
    take(message, done) {
      if (told !== undefined) return done(told);
      const [header = '', ...pairs] = textOf(message)?.split('\x01', 100) ?? [];
      const [isHeader, actsFor] = /^n,(?:a=([^,]+))?,$/.exec(header) ?? [];
      const [, token] = /^auth=Bearer +(\S+)$/i.exec(pairs.find((pair) => pair.startsWith('auth=')) ?? '') ?? [];
      if (!isHeader || !token || pairs.at(-1) !== '' || pairs.at(-2) !== '')
        return done(rejected('the message of OAUTHBEARER is malformed'));
      judge(new Secret(token), (verdict) => {
        if (verdict.kind === 'rejected') {
          if (verdict.isRetriable) return done(verdict);
          told = verdict;
          return done({ kind: 'challenge', token: INVALID_TOKEN, failure: verdict });
        }
        const { principal } = verdict.login.identity;
        const user = principal.slice('User:'.length);
        done(actsFor && fromSaslName(actsFor) !== user ? rejected('it wants to act for another', user) : verdict);
      });
    },
  };
}
