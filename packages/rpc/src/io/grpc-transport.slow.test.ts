import { once } from 'node:events';
import { connect as connectHttp2, constants, createServer as createHttp2, type ServerHttp2Stream } from 'node:http2';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { Client, credentials } from '@grpc/grpc-js';
import type { Clock, Instant, Peer, Services, StreamAcceptor, StreamEnd, Timers } from '@moldau/core';
import { WAIT } from '@moldau/test-kit';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { call } from '../call.ts';
import * as messages from '../messages.ts';
import * as methods from '../methods.ts';
import { serveUnary } from '../serve-unary.ts';
import { transportContract } from '../testing/transport-contract.ts';
import { channelOptions } from './channel-options.ts';
import { GrpcServer, type GrpcServerOptions } from './grpc-server.ts';
import { GrpcTransport } from './grpc-transport.ts';

const { VoteRequest, VoteResponse } = messages.peer;
const clock: Clock = { now: () => performance.now() as Instant, wall: () => Date.now() as never };
const timers: Timers = {
  at(deadline, callback) {
    const timer = setTimeout(callback, deadline - clock.now());
    return { cancel: () => clearTimeout(timer) };
  },
};
const cleanUps: (() => unknown)[] = [];

afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});

transportContract('GrpcTransport', async (services) => ({
  transport: transport(),
  address: await serve(services),
  silentAddress: '127.0.0.1:1',
  until: (condition) => vi.waitUntil(condition, WAIT),
  close: async () => {},
}));

describe('a unary call', () => {
  const vote = serveUnary(methods.Quorum.Vote, ({ epoch }, _peer, reply) => {
    reply({
      error: 0,
      epoch: epoch + 1,
      leaderId: -1,
      granted: true,
      provisional: false,
      leaderAddress: '',
      quorumId: '',
    });
  });

  test('returns the response', async () => {
    const address = await serve(new Map([[methods.Quorum.Vote.path, vote]]));
    const [error, response] = await callVote(address, 1000);
    expect(error).toBeUndefined();
    expect(response).toEqual({
      error: 0,
      epoch: 6,
      leaderId: -1,
      granted: true,
      provisional: false,
      leaderAddress: '',
      quorumId: '',
    });
  });

  test('ends at its deadline without a response, and when the response is malformed', async () => {
    const silent = await serve(new Map([[methods.Quorum.Vote.path, serveUnary(methods.Quorum.Vote, () => {})]]));
    const garbled = await serve(
      new Map([
        [
          methods.Quorum.Vote.path,
          (stream) => {
            stream.receive({ message: () => {}, closed: () => {} });
            stream.send(Buffer.from([0xff]));
            stream.end();
          },
        ],
      ]),
    );
    expect((await callVote(silent, 20))[0]).toEqual({
      kind: 'unavailable',
      message: `no response from ${silent} within 20 ms`,
    });
    expect((await callVote(garbled, 1000))[0]).toMatchObject({
      kind: 'failed',
      message: /VoteResponse: malformed protobuf message/,
    });
  });

  test('works for any gRPC client', async () => {
    const address = await serve(new Map([[methods.Quorum.Vote.path, vote]]));
    const client = new Client(address, credentials.createInsecure());
    cleanUps.push(() => client.close());
    const callPath = (path: string) =>
      new Promise<unknown>((resolve) => {
        const request = VoteRequest.create({ epoch: 5 });
        const encode = (value: typeof request) => VoteRequest.encode(value);
        const decode = (bytes: Buffer) => VoteResponse.decode(bytes);
        client.makeUnaryRequest(path, encode, decode, request, (error, value) => resolve(error?.details ?? value));
      });
    expect(await callPath(methods.Quorum.Vote.path)).toMatchObject({ epoch: 6, granted: true });
    expect(await callPath('/moldau.peer.v1.Quorum/Nothing')).toMatch(/does not implement .*Quorum\/Nothing/);
  });
});

test('a peer that comes back on its address is reached again', async () => {
  const services = new Map([
    [methods.Quorum.Vote.path, serveUnary(methods.Quorum.Vote, (_r, _p, reply) => reply(VoteResponse.create()))],
  ]);
  const net = transport();
  const first = new GrpcServer(services);
  const listener = await listen((socket) => first.accept(socket));
  const { port } = listener.address() as AddressInfo;
  expect((await callVote(`127.0.0.1:${port}`, 1000, net))[0]).toBeUndefined();
  listener.close();
  await first.close(0);
  expect((await callVote(`127.0.0.1:${port}`, 1000, net))[0]?.kind).toBe('unreachable');
  const second = new GrpcServer(services);
  await listen((socket) => second.accept(socket), port);
  expect((await callVote(`127.0.0.1:${port}`, 1000, net))[0]).toBeUndefined();
  await second.close(0);
});

describe('a stream that ends without a status is unavailable, and can be retried:', () => {
  test.each<[string, (stream: ServerHttp2Stream) => void]>([
    ['reset without an error', (stream) => stream.close(constants.NGHTTP2_NO_ERROR)],
    ['reset with an error', (stream) => stream.close(constants.NGHTTP2_INTERNAL_ERROR)],
    ['its connection given up', (stream) => stream.session!.destroy(new Error('gone'))],
  ])('%s', async (_name, end) => {
    const server = createHttp2().on('stream', (stream: ServerHttp2Stream) => end(stream.on('error', () => {})));
    const listener = await listen((socket) => server.emit('connection', socket));
    expect((await callVote(addressOf(listener), 5000))[0]).toMatchObject({ kind: 'unavailable' });
  });

  test('its server stopped, whichever the client hears first', async () => {
    const kinds = new Set<string | undefined>();
    for (let stops = 0; stops < 100; stops++) {
      const stop: StreamAcceptor = (stream) => {
        stream.receive({ message() {}, closed() {} });
        stream.send(Buffer.alloc(0));
        setTimeout(() => server.close(0), stops % 3);
      };
      const server = new GrpcServer(new Map([[methods.Quorum.Vote.path, stop]]));
      kinds.add((await callVote(addressOf(await listen((socket) => server.accept(socket))), 5000))[0]?.kind);
    }
    expect([...kinds]).toEqual(['unavailable']);
  });
});

test('an address that takes connections and says nothing is unreachable soon, and not for ever', async () => {
  const listener = await listen(() => {});
  const net = transport({ connectTimeoutMs: 50 });
  expect((await callVote(addressOf(listener), 5000, net))[0]).toMatchObject({
    message: expect.stringMatching(/handshake with .* did not finish within 50 ms/),
  });
  const server = new GrpcServer(
    new Map([
      [methods.Quorum.Vote.path, serveUnary(methods.Quorum.Vote, (_r, _p, reply) => reply(VoteResponse.create()))],
    ]),
  );
  listener.removeAllListeners('connection').on('connection', (socket) => server.accept(socket));
  // 50 ms may be short for a busy machine.
  let end: StreamEnd | undefined;
  do [end] = await callVote(addressOf(listener), 5000, net);
  while (end?.kind === 'unreachable');
  expect(end).toBeUndefined();
  await server.close(0);
});

test('a server knows who calls, where it was reached, and that a connection broke', async () => {
  const seen: (Peer | StreamEnd)[] = [];
  const server = new GrpcServer(
    new Map([
      [
        methods.Quorum.Vote.path,
        (stream, peer) => {
          seen.push(peer);
          stream.receive({ message: () => {}, closed: (end) => seen.push(end) });
        },
      ],
    ]),
  );
  const sockets: Socket[] = [];
  const listener = await listen((socket) => {
    sockets.push(socket);
    // Like a port that detects the protocol: it reads the first bytes and puts them back.
    socket.once('readable', () => {
      socket.unshift(socket.read(socket.readableLength));
      server.accept(socket);
    });
  });
  transport().open(addressOf(listener), methods.Quorum.Vote.path, 'control');
  await vi.waitUntil(() => seen.length === 1, WAIT);
  expect(seen).toEqual([{ address: `127.0.0.1:${sockets[0]?.remotePort}`, localAddress: addressOf(listener) }]);
  sockets[0]?.resetAndDestroy();
  await vi.waitUntil(() => seen.length === 2, WAIT);
  expect(seen[1]).toMatchObject({ kind: 'unavailable' });
  await server.close(0);
});

test('a connection without streams is closed after a while, one with a quiet stream is not', async () => {
  const echo: StreamAcceptor = (stream) => stream.receive({ message: (bytes) => stream.send(bytes), closed: () => {} });
  const address = await serve(new Map([[methods.Quorum.Vote.path, echo]]), { idleMs: 100 });
  const said: string[] = [];
  const quiet = transport().open(address, methods.Quorum.Vote.path, 'control');
  quiet.receive({ message: (bytes) => said.push(String(bytes)), closed: (end) => said.push(end.kind) });
  quiet.send(Buffer.from('one'));
  await vi.waitUntil(() => said.length === 1, WAIT);
  const idle = connectHttp2(`http://${address}`);
  await once(idle, 'close');
  quiet.send(Buffer.from('two'));
  await vi.waitUntil(() => said.length === 2, WAIT);
  expect(said).toEqual(['one', 'two']);
});

test('a peer that falls silent counts as gone; a slow one does not', async () => {
  let isResponding = true;
  let pongs = 0;
  const server = new GrpcServer(new Map([[methods.Quorum.Vote.path, serveUnary(methods.Quorum.Vote, () => {})]]));
  const behind = await listen((socket) => server.accept(socket));
  const proxy = await listen((near) => {
    const far = connect((behind.address() as AddressInfo).port, '127.0.0.1');
    near.on('data', (chunk) => far.write(chunk));
    far.on('data', (chunk) => {
      pongs++;
      if (isResponding) near.write(chunk);
    });
    for (const socket of [near, far]) socket.on('error', () => {});
    cleanUps.push(() => far.destroy());
  });
  const ends: StreamEnd[] = [];
  const stream = transport({ silenceMs: 300 }).open(addressOf(proxy), methods.Quorum.Vote.path, 'control');
  stream.receive({ message: () => {}, closed: (end) => ends.push(end) });
  stream.send(VoteRequest.encode(VoteRequest.create()));
  await vi.waitUntil(() => pongs > 5, WAIT);
  expect(ends).toEqual([]);
  isResponding = false;
  // The default of grpc-js, 20 s, would also end the wait below.
  expect(channelOptions({ silenceMs: 300 })['grpc.keepalive_timeout_ms']).toBe(300);
  await vi.waitUntil(() => ends.length > 0, WAIT);
  expect(ends[0]?.kind).toBe('unavailable');
  await server.close(0);
});

function transport(options = {}): GrpcTransport {
  const made = new GrpcTransport(options);
  cleanUps.push(() => made.close());
  return made;
}

async function serve(services: Services, options: GrpcServerOptions = {}): Promise<string> {
  const server = new GrpcServer(services, options);
  const listener = await listen((socket) => server.accept(socket));
  cleanUps.push(() => server.close(0));
  return addressOf(listener);
}

async function listen(accept: (socket: Socket) => void, port = 0): Promise<Server> {
  const listener = createServer(accept);
  await new Promise<void>((resolve) => listener.listen(port, '127.0.0.1', resolve));
  cleanUps.push(() => listener.close());
  return listener;
}

function addressOf(listener: Server): string {
  return `127.0.0.1:${(listener.address() as AddressInfo).port}`;
}

function callVote(address: string, timeoutMs: number, net = transport()) {
  return new Promise<[StreamEnd | undefined, messages.peer.VoteResponse | undefined]>((resolve) => {
    const request = VoteRequest.create({ epoch: 5 });
    call(net, address, methods.Quorum.Vote, request, { timeoutMs, clock, timers }, (...result) =>
      resolve([result[0], result[1]]),
    );
  });
}
