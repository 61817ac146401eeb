import { connect } from 'node:net';
import { splitAddress } from '@moldau/core';

const POLL_MS = 10;
/** With TLS each probe costs the node a handshake, so probes are less frequent. */
const POLL_TLS_MS = 40;
const DECOMMISSIONED = 'the node is decommissioned';

/**
 * Resolves when the node is unfenced and has loaded the metadata, or when `signal` aborts. Switches to TLS if the port
 * responds to plain HTTP with status 400. A decommissioned node never gets ready, so for it this resolves to a warning.
 */
export async function waitUntilReady(http: string, signal: AbortSignal, hasTls = false): Promise<string | undefined> {
  for (let withTls = hasTls; !signal.aborted; ) {
    const status = await probeReadiness(http, withTls);
    if (status === '200') break;
    if (status === DECOMMISSIONED) return 'is decommissioned and stays idle; moldau node recommission admits it again';
    withTls ||= status === '400';
    await new Promise((resolve) => setTimeout(resolve, withTls ? POLL_TLS_MS : POLL_MS));
  }
  return undefined;
}

/**
 * Returns the status of `/readyz`, or DECOMMISSIONED. It uses a raw socket, because loading `node:http` would take CPU
 * time from the starting nodes. The request contains no secret, so the certificate need not be verified.
 */
function probeReadiness(http: string, withTls: boolean): Promise<string | undefined> {
  return new Promise((resolve) => {
    const socket = withTls
      ? process.getBuiltinModule('node:tls').connect({ ...splitAddress(http), rejectUnauthorized: false })
      : connect(splitAddress(http));
    socket.once('connect', () => socket.write(`GET /readyz HTTP/1.1\r\nHost: ${http}\r\nConnection: close\r\n\r\n`));
    socket.once('data', (response: Buffer) => {
      const text = response.toString('latin1');
      resolve(text.includes(DECOMMISSIONED) ? DECOMMISSIONED : /^HTTP\/1\.1 (\d+)/.exec(text)?.[1]);
      socket.destroy();
    });
    socket.on('error', () => resolve(undefined));
    socket.once('close', () => resolve(undefined));
  });
}
