import { hash } from 'node:crypto';
import type { ConsoleNode, Logins } from '@moldau/console/node';
import { runAfter } from '@moldau/core';

const LOGINS_MAX = 10_000;
/** A token whose signing key is withdrawn is accepted for at most this much longer. */
const KEPT_MS = 60_000;

/**
 * Remembers accepted Authorization headers, because checking a password takes milliseconds. An entry ends as soon as
 * the credential changes or the token expires.
 */
export function cachedLogIn(
  logins: Logins,
  node: Pick<ConsoleNode, 'clock' | 'timers' | 'random' | 'closing'>,
): Logins['logIn'] {
  const salt = node.random.bytes(32).toString('hex');
  const results = new Map<string, ReturnType<Logins['logIn']>>();
  const forgetters = new Set<() => void>();
  node.closing.addEventListener('abort', () => {
    for (const forget of forgetters) forget();
  });
  return (shown, from) => {
    if (shown.authorization === undefined) return logins.logIn(shown, from);
    // The host is part of the key, because only a local client may send a password without TLS.
    const key = hash('sha256', JSON.stringify([salt, shown, from.address.replace(/:\d+$/, ''), from.isEncrypted]));
    const known = results.get(key);
    if (known !== undefined) return known;
    const checked = logins.logIn(shown, from).then((result) => {
      if ('rejected' in result || results.size > LOGINS_MAX || node.closing.aborted) results.delete(key);
      else {
        const forget = (): void => {
          results.delete(key);
          forgetters.delete(forget);
          for (const end of ends) end.cancel();
        };
        const ends = [logins.watch(result.login, forget), runAfter(node, KEPT_MS, forget)];
        forgetters.add(forget);
      }
      return result;
    });
    results.set(key, checked);
    return checked;
  };
}
