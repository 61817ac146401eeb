import { pbkdf2 } from 'node:crypto';
import type { Offload } from '@moldau/core';
import { SALT_PASSWORD, type Salting, scramMechanisms } from '@moldau/security';

/** The queue of password hashes. They run one at a time, because flushes need Node's thread pool too. */
const waiting: (() => void)[] = [];
/** Bounds the queue, which would otherwise keep growing with the tasks of clients that have disconnected. */
const WAITING_MAX = 1000;

export const systemOffload: Offload = {
  run(task, input, done) {
    if (task !== SALT_PASSWORD)
      throw new Error(`cannot run a task on the thread pool: no offloaded task is called '${task}'`);
    if (waiting.length >= WAITING_MAX)
      return void setImmediate(done, { code: 'EAGAIN', message: 'too many password checks are queued' });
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
