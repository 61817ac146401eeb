import { Secret } from '@moldau/core';
import { fromSaslName, type Refusal, refused, type ServerExchange, textOf, type Verdict } from './exchange.ts';

/** Says whose token this is. `done` comes once. */
export type JudgeToken = (token: Secret, done: (verdict: Verdict) => void) => void;

const INVALID_TOKEN = Buffer.from('{"status":"invalid_token"}');

/** RFC 7628. A bad token is answered with a status, and refused when the client has confirmed that. */
export function bearerServer(judge: JudgeToken): ServerExchange {
  let told: Refusal | undefined;
  return {
    take(message, done) {
      if (told !== undefined) return done(told);
      const [header = '', ...pairs] = textOf(message)?.split('\x01', 100) ?? [];
      const [isHeader, actsFor] = /^n,(?:a=([^,]+))?,$/.exec(header) ?? [];
      const [, token] = /^auth=Bearer +(\S+)$/i.exec(pairs.find((pair) => pair.startsWith('auth=')) ?? '') ?? [];
      if (!isHeader || !token || pairs.at(-1) !== '' || pairs.at(-2) !== '')
        return done(refused('the message of OAUTHBEARER is malformed'));
      judge(new Secret(token), (verdict) => {
        if (verdict.kind === 'refused') {
          if (verdict.isPassing) return done(verdict);
          told = verdict;
          return done({ kind: 'challenge', token: INVALID_TOKEN, refusal: verdict });
        }
        const { principal } = verdict.login.identity;
        const user = principal.slice('User:'.length);
        done(actsFor && fromSaslName(actsFor) !== user ? refused('it wants to act for another', user) : verdict);
      });
    },
  };
}
