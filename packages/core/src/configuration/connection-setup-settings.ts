import { SECOND, type Settings } from './setting.ts';

/** Timeouts of outgoing connections, both from a client to a broker and from one node to another. */
// biome-ignore format: one line of properties and one line of description per setting
export const connectionSetupSettings = {
  'socket.connection.setup.timeout.ms': { type: 'long', default: 10 * SECOND, min: 1,
    meaning: 'Maximum time for the handshakes of an outgoing connection. It doubles with each consecutive timeout. Requests fail over after 2 s while the setup continues. A DNS lookup is never interrupted.' },
  'socket.connection.setup.timeout.max.ms': { type: 'long', default: 30 * SECOND, min: 1,
    meaning: 'Upper limit of socket.connection.setup.timeout.ms, which also applies to the first attempt. A TLS handshake is always limited to 10 s.' },
} as const satisfies Settings;
