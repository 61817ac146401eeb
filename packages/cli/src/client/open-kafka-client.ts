import { KafkaClient, type KafkaClientPorts, type KafkaClientSettings } from '@moldau/kafka-client';
import { socketDial } from '@moldau/kafka-client/sockets';
import { SystemTimers, systemClock, systemRandom } from '@moldau/server/process-ports';

export const kafkaClientPorts: KafkaClientPorts = {
  clock: systemClock,
  timers: new SystemTimers(systemClock),
  random: systemRandom,
  dial: socketDial,
};

/** Returns a Kafka protocol client on real sockets. It connects at its first call, and the caller closes it. */
export function openKafkaClient(settings: KafkaClientSettings): KafkaClient {
  return new KafkaClient(kafkaClientPorts, settings);
}
