// `half-open-connections.ts PORT COUNT` keeps connections to a local port half open, and replaces each that the node
// closes. Once all are open, it reports their number to its parent periodically. It exits with its parent.
import { connect } from 'node:net';
import { HANDSHAKE_MS } from '../../../packages/security/src/io/tls.ts';

/** The start of a TLS ClientHello: the record announces 1,023 bytes and contains one. */
const PARTIAL_HELLO = Buffer.from('16030103ff01', 'hex');
const REPORT_MS = 100;

const [port, count] = process.argv.slice(2).map(Number) as [number, number];
let held = 0;

process.once('disconnect', () => process.exit());
// The connections open at an even rate, so they also time out and reopen evenly.
for (let index = 0; index < count; index++) setTimeout(hold, (index * HANDSHAKE_MS) / count, index % 2 === 0);
setTimeout(() => setInterval(() => process.send!(held), REPORT_MS), HANDSHAKE_MS);

/** A failed connection attempt is not retried. */
function hold(isSilent: boolean): void {
  const socket = connect(port, '127.0.0.1', () => {
    held++;
    if (!isSilent) socket.write(PARTIAL_HELLO);
    socket.once('close', () => {
      held--;
      hold(isSilent);
    });
  });
  socket.on('error', () => {}).resume();
}
