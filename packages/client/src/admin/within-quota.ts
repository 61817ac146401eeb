import { Errors, type Instant } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import type { GroupAdminParts } from './group-admin.ts';

type Results = messages.client.TopicResults;

/**
 * Changes topics, and asks again for those that a quota has put off, when the broker says that it is time (KIP-599). Where that
 * would be too late they keep their error. `ask` gets the names to leave out, and the time that is left.
 */
export async function withinQuota(
  parts: Pick<GroupAdminParts, 'ports' | 'brokers'>,
  { timeoutMs, signal }: { readonly timeoutMs: number; readonly signal?: AbortSignal | undefined },
  ask: (settled: ReadonlySet<string>, timeoutMs: number) => Promise<Results>,
): Promise<Results['topics']> {
  const { clock } = parts.ports;
  const deadline = clock.now() + timeoutMs;
  const results = new Map<string, Results['topics'][number]>();
  const settled = new Set<string>();
  for (let left = timeoutMs; ; left = Math.max(1, Math.round(deadline - clock.now()))) {
    const { topics, throttle } = await ask(settled, left);
    for (const topic of topics) {
      results.set(topic.name, topic);
      if (topic.error !== Errors.THROTTLING_QUOTA_EXCEEDED) settled.add(topic.name);
    }
    const until = (clock.now() + (throttle?.waitMs ?? 0)) as Instant;
    if (throttle === undefined || settled.size === results.size || until >= deadline) return [...results.values()];
    await wait(parts, until, AbortSignal.any([parts.brokers.closing, ...(signal ? [signal] : [])]));
  }
}

/** Ends early with the signal, which the next call then rejects with. */
function wait({ ports }: Pick<GroupAdminParts, 'ports'>, until: Instant, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = () => {
      timer.cancel();
      signal.removeEventListener('abort', end);
      resolve();
    };
    const timer = ports.timers.at(until, end);
    if (signal.aborted) end();
    else signal.addEventListener('abort', end);
  });
}
