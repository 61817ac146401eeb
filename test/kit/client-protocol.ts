// What tests of the SDK need to run over either protocol. `MOLDAU_PROTOCOL` chooses it.
import { environmentProtocol } from '../../packages/testing/src/environment-protocol.ts';

export const protocol = environmentProtocol();

const SESSION_MS = 6000;

/** Broker settings that shorten the session of a member of the consumer protocol. */
export const SHORT_SESSIONS = {
  'group.consumer.min.session.timeout.ms': SESSION_MS,
  'group.consumer.session.timeout.ms': SESSION_MS,
  'group.consumer.min.heartbeat.interval.ms': 1000,
  'group.consumer.heartbeat.interval.ms': 1000,
};

/** The options of `connect` for a worker program. A member of a classic group chooses its own session timeout. */
export const workerOptions = { protocol, ...(protocol === 'kafka' && { sessionTimeoutMs: SESSION_MS }) };

/** Broker settings that remove a killed member soon. Over Kafka's protocol that takes its whole session. */
export function quickRemoval(graceMs = 100): Readonly<Record<string, number>> {
  return protocol === 'kafka' ? SHORT_SESSIONS : { 'group.consumer.stream.grace.ms': graceMs };
}
