import { connect } from 'node:net';
import { hostAndPort } from './host-and-port.ts';

const POLL_MS = 10;
/** Each question costs the node a handshake. */
const POLL_TLS_MS = 40;

/**
 * Resolves when the node is unfenced and holds the metadata, or when the signal aborts. A port that is not known to have TLS says
 * so itself.
 */
export async function waitUntilReady(http: string, signal: AbortSignal, hasTls = false): Promise<void> {
  for (let withTls = hasTls; !signal.aborted; ) {
    const status = await askReadiness(http, withTls);
    if (status === '200') return;
    withTls ||= status === '400';
    await new Promise((resolve) => setTimeout(resolve, withTls ? POLL_TLS_MS : POLL_MS));
  }
}

/** Asks by hand: loading `node:http` would take from the nodes the time they start in. It tells no secret, so it trusts any node. */
function askReadiness(http: string, withTls: boolean): Promise<string | undefined> {
  return new Promise((resolve) => {
    const socket = withTls
      ? process.getBuiltinModule('node:tls').connect({ ...hostAndPort(http), rejectUnauthorized: false })
      : connect(hostAndPort(http));
    socket.once('connect', () => socket.write(`GET /readyz HTTP/1.1\r\nHost: ${http}\r\nConnection: close\r\n\r\n`));
    socket.once('data', (answer: Buffer) => {
      resolve(/^HTTP\/1\.1 (\d+)/.exec(answer.toString('latin1'))?.[1]);
      socket.destroy();
    });
    socket.on('error', () => resolve(undefined));
    socket.once('close', () => resolve(undefined));
  });
}
