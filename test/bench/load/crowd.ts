// `crowd.ts PORT COUNT`: holds connections half open at a port of this machine, and replaces each that the node closes.
// It tells its parent how many it holds, from the moment that all have come. It ends with its parent.
import { connect } from 'node:net';
import { HANDSHAKE_MS } from '../../../packages/security/src/io/tls.ts';

/** It claims 1,023 bytes, and brings one. */
const BEGUN_HELLO = Buffer.from('16030103ff01', 'hex');
const TELL_MS = 100;

const [port, count] = process.argv.slice(2).map(Number) as [number, number];
let held = 0;

process.once('disconnect', () => process.exit());
// They come evenly, so they also go and come back evenly.
for (let index = 0; index < count; index++) setTimeout(hold, (index * HANDSHAKE_MS) / count, index % 2 === 0);
setTimeout(() => setInterval(() => process.send!(held), TELL_MS), HANDSHAKE_MS);

/** Who does not get a connection stays away. */
function hold(isSilent: boolean): void {
  const socket = connect(port, '127.0.0.1', () => {
    held++;
    if (!isSilent) socket.write(BEGUN_HELLO);
    socket.once('close', () => {
      held--;
      hold(isSilent);
    });
  });
  socket.on('error', () => {}).resume();
}
