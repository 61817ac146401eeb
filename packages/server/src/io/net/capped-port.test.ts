import { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import type { Logger } from '@moldau/core';
import { expect, test, vi } from 'vitest';
import { CappedPort } from './capped-port.ts';

/** A port for four connections, all taken. test/integration/limits has the real ports. */
function fullPort(evictsUsed: boolean) {
  let arrive: (socket: Socket) => void = () => {};
  const port = {
    serve(accept: typeof arrive) {
      arrive = accept;
    },
    close() {},
  };
  const warn = vi.fn();
  const logger = { warn } as unknown as Logger;
  const capped = new CappedPort(port, { connectionsMax: 4, setting: 'the.limit', evictsUsed, logger });
  capped.serve(() => {});
  const sockets: Socket[] = [];
  const connect = (count = 1) => {
    for (let i = 0; i < count; i++) arrive(sockets[sockets.push(new Socket()) - 1]!);
  };
  connect(4);
  const open = () => sockets.flatMap((socket, index) => (socket.destroyed ? [] : [index]));
  return { use: (index: number) => capped.use(sockets[index]!), capped, sockets, connect, open, warn };
}

test('a new connection replaces the one that has been unused the longest, with one warning', () => {
  const { use, connect, open, warn } = fullPort(false);
  use(0);
  use(1)();
  connect(2);
  expect(open()).toEqual([0, 1, 4, 5]);
  connect(100);
  expect(open()).toEqual([0, 103, 104, 105]);
  expect(warn.mock.calls).toEqual([[expect.stringContaining('the.limit=4')]]);
});

test('a connection is in use until its last use ends, also under TLS', () => {
  const { use, capped, sockets, connect, open } = fullPort(false);
  use(0);
  use(0)();
  capped.use(new TLSSocket(sockets[1]!));
  connect(10);
  expect(open()).toEqual([0, 1, 12, 13]);
});

test.each([
  [false, [0, 1, 2, 3]],
  [true, [1, 2, 3, 5]],
])('when all connections are in use and evictsUsed is %s, %j stay open', (evictsUsed, expected) => {
  const { use, connect, open } = fullPort(evictsUsed);
  for (const index of open()) use(index);
  connect(2);
  expect(open()).toEqual(expected);
});
