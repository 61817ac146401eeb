import { Errors } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import type { AdminParts } from './admin-parts.ts';

type Results = messages.client.TopicResults;

/**
 * Calls `send`, and repeats it after the throttle time for the topics that a quota throttled (KIP-599). If the timeout
 * would expire first, their result stays THROTTLING_QUOTA_EXCEEDED. `send` receives the topics that already have a
 * final result, which it must omit, and the remaining time.
 */
export async function retryThrottled(
  parts: Pick<AdminParts, 'ports' | 'brokers'>,
  { timeoutMs, signal }: { readonly timeoutMs: number; readonly signal?: AbortSignal | undefined },
  send: (settled: ReadonlySet<string>, timeoutMs: number) => Promise<Results>,
): Promise<Results['topics']> {
  const { clock } = parts.ports;
  const deadline = clock.now() + timeoutMs;
  const results = new Map<string, Results['topics'][number]>();
  const settled = new Set<string>();
  for (let remainingMs = timeoutMs; ; remainingMs = Math.max(1, Math.round(deadline - clock.now()))) {
    const { topics, throttle } = await send(settled, remainingMs);
    for (const topic of topics) {
      results.set(topic.name, topic);
      if (topic.error !== Errors.THROTTLING_QUOTA_EXCEEDED) settled.add(topic.name);
    }
    if (throttle === undefined || settled.size === results.size || clock.now() + throttle.waitMs >= deadline)
      return [...results.values()];
    await parts.brokers.pause(throttle.waitMs, signal);
  }
}
