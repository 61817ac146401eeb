import { connect } from 'node:net';
import type { MemberPorts } from '@moldau/simulator';
import { systemClock, systemRandom, systemTimers } from '../../../packages/client/src/io/system-ports.ts';

/** I/O ports that connect the simulator's group members to real brokers. */
export const memberPorts: MemberPorts = {
  clock: systemClock,
  random: systemRandom,
  timers: systemTimers,
  transport: {
    open(address) {
      const [host, port] = address.split(':');
      const socket = connect({ host, port: Number(port), noDelay: true });
      socket.on('error', () => {}); // reported as a closed connection
      return {
        receive({ message, closed }) {
          socket.on('data', message);
          socket.once('close', () => closed({ kind: 'unreachable', message: 'closed' }));
        },
        send: (bytes) => socket.write(bytes),
        cancel: () => void socket.destroy(),
      };
    },
  },
};
