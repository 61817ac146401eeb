import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect as connectPlain } from 'node:net';
import { connect as connectTls, type TLSSocket } from 'node:tls';
import { afterAll, beforeAll, test, vi } from 'vitest';
import type { SecurityTimeouts } from '../../../packages/server/src/io/authentication/security-timeouts.ts';
import { TlsListener } from '../../../packages/server/src/io/authentication/tls-listener.ts';
import type { NodeCluster } from '../../kit/clusters/node-cluster.ts';
import { authorityOf, securedNodes, tlsSettings } from '../../kit/clusters/secured-nodes.ts';
import { KafkaConversation } from '../../kit/protocol/kafka-conversation.ts';

/** An ApiVersions v0 request with its size prefix. */
const REQUEST = Buffer.from('0000000a0012000000000001ffff', 'hex');
/** A timer may fire this much early, because the event loop reads the clock once per iteration. */
const EARLY_MS = 1000;

/** Defines the tests of a secured node's timers. The node starts with `timeouts`, and its deadlines must be `deadlineMs`. */
export function testSecurityTimeouts(timeouts: SecurityTimeouts, deadlineMs: number): void {
  let nodes: NodeCluster;
  beforeAll(async () => {
    nodes = await startNode(timeouts);
  });
  afterAll(() => nodes[Symbol.asyncDispose]());

  test('a node repeats a reload that has failed, although the files do not change again', async ({ expect }) => {
    const reload = vi.spyOn(TlsListener.prototype, 'reload').mockImplementation(() => {
      throw new Error('EMFILE');
    });
    const { certificate } = authorityOf(nodes).issue({ name: 'node-1' });
    const { serialNumber } = new X509Certificate(readFileSync(certificate));
    await expect.poll(() => reload.mock.contexts.length > new Set(reload.mock.contexts).size).toBe(true);
    reload.mockRestore();
    await expect.poll(() => presentedSerial(nodes), { interval: 250 }).toBe(serialNumber);
  });

  test.concurrent('a node loads a new certificate by itself', async ({ expect }) => {
    const { certificate } = authorityOf(nodes).issue({ name: 'node-1' });
    const { serialNumber } = new X509Certificate(readFileSync(certificate));
    await expect.poll(() => presentedSerial(nodes), { interval: 250 }).toBe(serialNumber);
  });

  test.concurrent('unfinished TLS handshakes block no other client, and time out', async ({ expect }) => {
    const started = performance.now();
    const stalled = Array.from({ length: 300 }, (_, index) => {
      const socket = connectPlain(nodes.portsOf(1).client, '127.0.0.1').on('error', () => {});
      if (index % 2 === 0) socket.write(Buffer.from('16030103ff01', 'hex'));
      return socket.resume();
    });
    const closed = Promise.all(stalled.map((socket) => new Promise((resolve) => socket.once('close', resolve))));
    await Promise.all(stalled.map((socket) => once(socket, 'connect')));
    const healthy = await dial(nodes);
    expect([await isServed(healthy), stalled.some(({ destroyed }) => destroyed)]).toEqual([true, false]);
    await closed;
    expect(performance.now() - started).toBeGreaterThan(deadlineMs - EARLY_MS);
    expect(await isServed(healthy)).toBe(true);
    healthy.destroy();
  });

  test.concurrent('a connection that does not finish authenticating is closed', async () => {
    using client = await KafkaConversation.open(nodes.portsOf(2).client);
    await client.request('saslHandshake', { mechanism: 'SCRAM-SHA-512' });
    await client.closed;
    await nodes.logged(`did not log in within ${deadlineMs / 1000} s`);
  });
}

/** One node with a TLS listener, and a SASL listener on the client port that was reserved for a second node. */
async function startNode(timeouts: SecurityTimeouts): Promise<NodeCluster> {
  const nodes = await securedNodes();
  const settings = {
    ...tlsSettings(nodes, 1),
    listeners: `CLIENTS://${nodes.address(1)},SASL://${nodes.address(2)}`,
    'listener.security.protocol.map': 'CLIENTS:SSL,SASL:SASL_PLAINTEXT',
    'sasl.enabled.mechanisms': 'SCRAM-SHA-512',
  };
  await nodes.start(1, settings, timeouts);
  await nodes.ready(1);
  return nodes;
}

async function dial(nodes: NodeCluster): Promise<TLSSocket> {
  const ca = readFileSync(authorityOf(nodes).file);
  const socket = connectTls({ host: '127.0.0.1', port: nodes.portsOf(1).client, ca });
  await once(socket, 'secureConnect');
  return socket.on('error', () => {});
}

function isServed(socket: TLSSocket): Promise<boolean> {
  socket.write(REQUEST);
  return new Promise((resolve) => socket.once('data', () => resolve(true)).once('close', () => resolve(false)));
}

async function presentedSerial(nodes: NodeCluster): Promise<string | undefined> {
  const socket = await dial(nodes);
  const serial = socket.getPeerX509Certificate()?.serialNumber;
  socket.destroy();
  return serial;
}
