// A broker enforces `producer_byte_rate` by delaying a stream's next request. Each HTTP request has a stream of its own,
// which would never be delayed. So the console waits for the user's current throttle time before it produces.
import { within } from '@moldau/core';
import { methods, openStream } from '@moldau/rpc';
import { appliedQuota, payerOf } from '@moldau/security';
import type { RequestContext } from './api/route.ts';
import { addressOf, CONSOLE_CLIENT, forwardingAs, REQUEST_TIMEOUT_MS } from './forwarding.ts';
import { QuotaExceeded } from './quota-exceeded.ts';
import { sleepAtMost } from './time-slicer.ts';

/** The bytes that the user may produce in one request without being throttled for so long that the request fails. */
export function bytesWithinQuota(context: RequestContext): number {
  return ((quotaOf(context)?.limit ?? Number.POSITIVE_INFINITY) * REQUEST_TIMEOUT_MS) / 2 / 1000;
}

function quotaOf({ node, user }: RequestContext): ReturnType<typeof appliedQuota> {
  const payer = payerOf(user.identity.principal, CONSOLE_CLIENT.clientId);
  return appliedQuota(node.image.quotas, 'producer_byte_rate', payer);
}

/** Waits until the leaders of the topics no longer throttle the user. Throws QuotaExceeded if that takes too long. */
export async function waitForProducerQuota(context: RequestContext, topics: readonly string[]): Promise<void> {
  const { node, signal } = context;
  if (quotaOf(context) === undefined) return;
  const partitions = topics.flatMap((topic) => node.image.topicNamed(topic)?.partitions ?? []);
  const leaders = new Set(partitions.map(({ leader }) => leader));
  const waits = await Promise.all(Array.from(leaders, (leader) => throttleMsOn(context, leader)));
  const waitMs = Math.max(0, ...waits); // bounded: one for each broker
  if (waitMs > REQUEST_TIMEOUT_MS) throw new QuotaExceeded(waitMs);
  if (waitMs === 0) return;
  await sleepAtMost(node, waitMs, signal);
  signal.throwIfAborted();
}

/**
 * Sends a produce request without records. It does not wait for the end of the stream, which the throttle delays too.
 * If the broker does not respond, the producer will report that.
 */
async function throttleMsOn({ node, user }: RequestContext, broker: number): Promise<number> {
  const address = addressOf(node, broker);
  if (address === undefined) return 0;
  const { promise, resolve } = Promise.withResolvers<number>();
  const stream = openStream(forwardingAs(node, user), address, methods.Data.Produce, 'data', {
    message: ({ throttle }) => resolve(throttle?.waitMs ?? 0),
    closed: () => resolve(0),
  });
  const client = { id: CONSOLE_CLIENT.clientId };
  stream.send({ correlation: 1, acks: -1, timeoutMs: REQUEST_TIMEOUT_MS, partitions: [], transactionalId: '', client });
  const waitMs = await within(node, REQUEST_TIMEOUT_MS / 2, promise);
  stream.cancel();
  return waitMs ?? 0;
}
