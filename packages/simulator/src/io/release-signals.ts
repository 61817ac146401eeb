import { getEventListeners } from 'node:events';

/**
 * Node never collects a result of `AbortSignal.any` that has a listener, and a simulated process crashes without removing
 * its listeners. Each would keep its whole cluster in memory, so this function removes them after `work`.
 */
export async function releasingSignals<Result>(work: () => Promise<Result>): Promise<Result> {
  const { any } = AbortSignal;
  const created: WeakRef<AbortSignal>[] = [];
  AbortSignal.any = (signals) => {
    const signal = any(signals);
    created.push(new WeakRef(signal));
    return signal;
  };
  try {
    return await work();
  } finally {
    AbortSignal.any = any;
    for (const signal of created.flatMap((reference) => reference.deref() ?? []))
      for (const listener of getEventListeners(signal, 'abort'))
        signal.removeEventListener('abort', listener as () => void);
  }
}
