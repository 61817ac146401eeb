import { once } from 'node:events';
import { connect as connectHttp2 } from 'node:http2';
import { connect } from 'node:net';
import { connect as connectClient } from '@moldau/client';
import { methods } from '@moldau/rpc';
import { SeededRandom } from '@moldau/simulator';
import type { NodeProcess } from '../kit/clusters/node-process.ts';
import { measureNode } from '../kit/clusters/watched-node.ts';
import { ALL_TOPICS, frameOf, sized } from '../kit/protocol/frames.ts';
import { damage } from '../kit/protocol/mutations.ts';
import { type Check, GROWTH_MAX, settled } from './fuzz.ts';
import { announceLargeFrames } from './raw-connections.ts';

/** The settings of the node for `fuzzBeforeAuthentication`. */
export const SASL_SETTINGS = [
  'listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT',
  'sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256',
  'add.scram=SCRAM-SHA-256=[name=alice,password=her-own]',
  'connection.failed.authentication.delay.ms=0',
];

const AT_ONCE = 25;
/** Padding that follows each attempt. The SASL messages alone are too small to compare with the growth of the heap. */
const PADDING = Buffer.alloc(2048, 0xff);
/** Only a successful Metadata response contains this text. */
const SERVED = '127.0.0.1';

const guesses: readonly (readonly [mechanism: string, ...tokens: string[]])[] = [
  ['PLAIN', '\0alice\0a-guess'],
  ['SCRAM-SHA-256', 'n,,n=alice,r=abc', 'c=biws,r=abcdef,p=AAAA'],
  ['SCRAM-SHA-256', 'n,a=alice,n=mallet,r=abc,a=b', 'c=biws,r=abcdef,p=AAAA'],
];

/** Sends malformed authentication attempts over the Kafka protocol and gRPC, each followed by a Metadata request. */
export async function fuzzBeforeAuthentication(
  node: NodeProcess,
  attempts: number,
  seed: string,
  check: Check,
): Promise<void> {
  const random = new SeededRandom(`${seed}/logins`);
  const tally = { bytes: 0, served: 0 };
  const round = async (count: number) => {
    for (let done = 0; done < count && node.isRunning; done += AT_ONCE)
      for (const { bytes, response } of await Promise.all(
        Array.from({ length: AT_ONCE }, (_, index) => (index % 5 === 0 ? overGrpc : overKafka)(node.port, random)),
      )) {
        tally.bytes += bytes;
        if (response.includes(SERVED)) tally.served++;
      }
  };
  await round(attempts); // a warm-up, because JIT compilation also uses memory
  const [before, bytesBefore] = [await measureNode(node, 'reset'), tally.bytes];
  await round(attempts);
  const received = tally.bytes - bytesBefore;
  const growth =
    ((await settled(node, before.heapBytes + GROWTH_MAX * received)).heapBytes - before.heapBytes) / received;
  check(tally.served === 0, `${tally.served} of ${2 * attempts} malformed authentication attempts were served`);
  check(
    growth < GROWTH_MAX,
    `before authentication the heap grew by ${growth.toFixed(2)} bytes for each of ${received} received`,
  );
  const held = await announceLargeFrames(node, 100, 512 * 1024);
  check(
    held <= GROWTH_MAX,
    `before authentication an incomplete large frame uses ${held.toFixed(2)} bytes per received byte`,
  );
  const credentials = {
    securityProtocol: 'SASL_PLAINTEXT',
    saslMechanism: 'PLAIN',
    username: 'alice',
    password: 'her-own',
  } as const;
  await using client = await connectClient({ ...credentials, bootstrap: `127.0.0.1:${node.port}` });
  check((await client.admin.metadata()).brokers.length === 1, 'a user can authenticate afterward');
}

/** Returns the parts, with one of them corrupted. */
function corruptOne(random: SeededRandom, parts: readonly Buffer[]): Buffer[] {
  const at = random.integer(parts.length);
  return parts.with(at, damage(random, Buffer.from(parts[at]!), random.pick(parts)));
}

async function overKafka(port: number, random: SeededRandom) {
  const [mechanism, ...texts] = random.pick(guesses);
  const isBare = random.chance(0.3);
  const tokens = corruptOne(
    random,
    texts.map((text) => Buffer.from(text)),
  );
  const frames = [
    frameOf('apiVersions', { clientSoftwareName: 'fuzz', clientSoftwareVersion: '1' }),
    frameOf('saslHandshake', { mechanism }, isBare ? 0 : 1),
    ...tokens.map((authBytes) => (isBare ? sized(authBytes) : frameOf('saslAuthenticate', { authBytes }))),
  ];
  const sent = Buffer.concat([
    ...(random.chance(0.5) ? corruptOne(random, frames) : frames),
    frameOf('metadata', ALL_TOPICS),
    PADDING,
  ]);
  const socket = connect({ port, host: '127.0.0.1' }).on('error', () => {});
  const chunks: Buffer[] = [];
  socket.on('data', (chunk: Buffer) => chunks.push(chunk)).write(sent);
  socket.setTimeout(200, () => socket.destroy()); // the node may wait for the rest of a frame
  await new Promise((resolve) => socket.once('close', resolve));
  return { bytes: sent.length, response: Buffer.concat(chunks) };
}

async function overGrpc(port: number, random: SeededRandom) {
  const [mechanism, ...texts] = random.pick(guesses);
  const framed = (message: Uint8Array) => Buffer.concat([Buffer.alloc(1), sized(message)]);
  const { Authenticate } = methods.Session;
  const messages = texts.map((text) => framed(Authenticate.request.encode({ mechanism, token: Buffer.from(text) })));
  const authorization = `Basic ${corruptOne(random, [Buffer.from('alice:a-guess')])[0]!
    .toString('base64')
    .slice(0, 4000)}`;
  const session = connectHttp2(`http://127.0.0.1:${port}`).on('error', () => {});
  const chunks: Buffer[] = [];
  let bytes = 0;
  const call = async (path: string, body: Buffer, more = {}) => {
    const stream = session.request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc', ...more });
    bytes += body.length;
    stream.on('data', (chunk: Buffer) => chunks.push(chunk)).end(body);
    await once(stream, 'close', { signal: AbortSignal.timeout(200) }).catch(() => stream.on('error', () => {}));
  };
  await call(Authenticate.path, Buffer.concat(corruptOne(random, messages)));
  await call(methods.Admin.Metadata.path, framed(Buffer.alloc(0)), random.chance(0.5) ? { authorization } : {});
  session.destroy();
  return { bytes, response: Buffer.concat(chunks) };
}
