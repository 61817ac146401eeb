import type { Timer, Timers } from '@moldau/core';

export interface WatchedTimers {
  ever: number;
  readonly pending: Set<Timer>;
}

/** Counts the timers that the source files whose paths match `code` set, directly or through `runAfter` and `sleep`. */
export function watchTimers(timers: Timers, code: RegExp, watched: WatchedTimers): Timers {
  const at: Timers['at'] = (deadline, callback) => {
    const frames = new Error().stack!.split('\n').slice(2);
    const caller = frames.find((frame) => frame.includes('/packages/') && !frame.includes('/core/src/time.ts'));
    if (!code.test(caller ?? '')) return timers.at(deadline, callback);
    const timer = timers.at(deadline, () => watched.pending.delete(timer) && callback());
    watched.pending.add(timer);
    watched.ever++;
    return { cancel: () => watched.pending.delete(timer) && timer.cancel() };
  };
  return { at };
}
