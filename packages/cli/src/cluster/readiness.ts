import { connect } from 'node:net';
import { hostAndPort } from './host-and-port.ts';

const POLL_MS = 10;
/** With TLS each probe costs the node a handshake, so probes are less frequent. */
const POLL_TLS_MS = 40;

/**
 * Resolves when the node is unfenced and has loaded the metadata, or when `signal` aborts. Switches to TLS if the port
 * responds to plain HTTP with status 400.
 */
export async function waitUntilReady(http: string, signal: AbortSignal, hasTls = false): Promise<void> {
  for (let withTls = hasTls; !signal.aborted; ) {
    const status = await probeReadiness(http, withTls);
    if (status === '200') return;
    withTls ||= status === '400';
    await new Promise((resolve) => setTimeout(resolve, withTls ? POLL_TLS_MS : POLL_MS));
  }
}

/**
 * Returns the status of `/readyz`. It uses a raw socket, because loading `node:http` would take CPU time from the
 * starting nodes. The request contains no secret, so the certificate need not be verified.
 */
function probeReadiness(http: string, withTls: boolean): Promise<string | undefined> {
  return new Promise((resolve) => {
    const socket = withTls
      ? process.getBuiltinModule('node:tls').connect({ ...hostAndPort(http), rejectUnauthorized: false })
      : connect(hostAndPort(http));
    socket.once('connect', () => socket.write(`GET /readyz HTTP/1.1\r\nHost: ${http}\r\nConnection: close\r\n\r\n`));
    socket.once('data', (response: Buffer) => {
      resolve(/^HTTP\/1\.1 (\d+)/.exec(response.toString('latin1'))?.[1]);
      socket.destroy();
    });
    socket.on('error', () => resolve(undefined));
    socket.once('close', () => resolve(undefined));
  });
}
