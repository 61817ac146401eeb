export { KafkaTransport } from './kafka-transport.ts';
export type { ConnectionFault, KafkaTransportOptions } from './transport-parts.ts';
