import { pbkdf2 } from 'node:crypto';
import type { Offload } from '@moldau/core';
import { SALT_PASSWORD, type Salting, scramMechanisms } from '@moldau/security';

/** Tasks in Node's pool of threads, which the disk needs too: one at a time, so that a crowd of logins delays no flush. */
const waiting: (() => void)[] = [];
/** Their clients may have left long ago: without a limit the line would grow for ever. */
const WAITING_MAX = 1000;

export const systemOffload: Offload = {
  run(task, input, done) {
    if (task !== SALT_PASSWORD) throw new Error(`no offloaded task is called '${task}'`);
    if (waiting.length >= WAITING_MAX) return void setImmediate(done, { code: 'EAGAIN', message: 'too many wait' });
    const { mechanism, password, salt, iterations } = input as Salting;
    const { hash, keyBytes } = scramMechanisms[mechanism];
    const begin = () =>
      pbkdf2(password.reveal(), salt, iterations, keyBytes, hash, (error, key) => {
        waiting.shift();
        waiting[0]?.();
        done(error && { code: 'EINVAL', message: error.message }, key as never);
      });
    if (waiting.push(begin) === 1) begin();
  },
};
