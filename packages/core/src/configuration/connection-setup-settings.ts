import { SECOND, type Settings } from './setting.ts';

/** For the connections of a client to brokers, and of a node to other nodes. */
// biome-ignore format: a row of facts, a row of meaning
export const connectionSetupSettings = {
  'socket.connection.setup.timeout.ms': { type: 'long', default: 10 * SECOND, min: 1,
    meaning: 'Maximum time for the handshakes of an outgoing connection; doubles with each timeout in a row. Requests fail over after 2 s while the setup continues. A DNS lookup is never cut short.' },
  'socket.connection.setup.timeout.max.ms': { type: 'long', default: 30 * SECOND, min: 1,
    meaning: 'Upper limit of socket.connection.setup.timeout.ms, also for the first attempt. A TLS handshake never has more than 10 s.' },
} as const satisfies Settings;
