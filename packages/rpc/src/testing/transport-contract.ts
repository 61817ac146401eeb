import type { MessageStream, Services, StreamEnd, StreamHandler, Transport } from '@moldau/core';
import { describe, expect, test } from 'vitest';

export interface TransportUnderTest {
  readonly transport: Transport;
  /** Where `services` are served. */
  readonly address: string;
  /** An address with no listener. */
  readonly silentAddress: string;
  /** Runs until `condition` holds. Rejects after a timeout. */
  until(condition: () => boolean): Promise<unknown>;
  close(): Promise<void>;
}

/** The contract tests of a Transport (core/src/ports.ts). `start` serves `services` and connects to them. */
export function transportContract(
  name: string,
  start: (services: Services) => TransportUnderTest | Promise<TransportUnderTest>,
): void {
  describe(`${name} keeps the transport contract:`, () => {
    test.each(Object.entries(cases))('%s', async (_, run) => {
      const fixture = new Fixture();
      fixture.net = await start(new Map([['/Test/Talk', (stream) => fixture.accept(stream)]]));
      try {
        await run(fixture);
      } finally {
        await fixture.net.close();
      }
    });
  });
}

/** The fixture of one test: it opens streams, and records the server side of the last one. */
class Fixture {
  net!: TransportUnderTest;
  readonly server = new Recorder();
  accept = (stream: MessageStream): void => void this.server.take(stream);

  readonly open = (client: Recorder, method = '/Test/Talk', address = this.net.address): MessageStream =>
    client.take(this.net.transport.open(address, method, 'data'));
}

const cases: Record<string, (fixture: Fixture) => Promise<void>> = {
  async 'messages arrive whole and in order, both ways'({ net, server, open }) {
    const client = new Recorder();
    const sent = Array.from({ length: 300 }, (_, i) => `${i} `.repeat(i));
    server.onMessage = (text) => void server.stream.send(Buffer.from(text));
    const stream = open(client);
    for (const text of sent) stream.send(Buffer.from(text));
    await net.until(() => client.messages.length === sent.length);
    expect(server.messages).toEqual(sent);
    expect(client.messages).toEqual(sent);
  },

  async 'after the client has ended, the server may still respond; its end is the end for both'({ net, server, open }) {
    const client = new Recorder();
    server.onEnded = () => {
      server.stream.send(Buffer.from('response'));
      server.stream.end();
    };
    const stream = open(client);
    stream.send(Buffer.from('request'));
    stream.end();
    await net.until(() => client.closed && server.closed);
    expect(server.log).toEqual(['request', 'ended', 'closed ok']);
    expect(client.log).toEqual(['response', 'closed ok']);
  },

  async 'a server may end first'({ net, server, open }) {
    const client = new Recorder();
    server.onMessage = () => server.stream.end();
    open(client).send(Buffer.from('request'));
    await net.until(() => client.closed && server.closed);
    expect([client.end.kind, server.end.kind]).toEqual(['ok', 'ok']);
  },

  async 'when the client cancels, it is over for both'({ net, server, open }) {
    const client = new Recorder();
    const stream = open(client);
    stream.send(Buffer.from('request'));
    await net.until(() => server.messages.length === 1);
    stream.cancel();
    await net.until(() => client.closed && server.closed);
    expect([client.end.kind, server.end.kind]).toEqual(['cancelled', 'cancelled']);
  },

  async 'when the server cancels, it is over for both'({ net, server, open }) {
    const client = new Recorder();
    server.onMessage = () => server.stream.cancel();
    open(client).send(Buffer.from('request'));
    await net.until(() => client.closed && server.closed);
    expect([client.end.kind, server.end.kind]).toEqual(['cancelled', 'cancelled']);
  },

  async 'a server that cancels can give a reason'({ net, server, open }) {
    const client = new Recorder();
    server.onMessage = () => server.stream.cancel('no such request');
    open(client).send(Buffer.from('request'));
    await net.until(() => client.closed && server.closed);
    expect(client.end).toEqual({ kind: 'failed', message: expect.stringContaining('no such request') });
  },

  async 'an unreachable peer and an unknown method show as the end'({ net, open }) {
    const [unreachable, unknown, nonsense] = [new Recorder(), new Recorder(), new Recorder()];
    open(unreachable, '/Test/Talk', net.silentAddress).send(Buffer.from('request'));
    open(unknown, '/Test/Nothing').send(Buffer.from('request'));
    open(nonsense, '/Test/Talk', 'no address').send(Buffer.from('request'));
    await net.until(() => unreachable.closed && unknown.closed && nonsense.closed);
    expect([unreachable.log, unknown.log, nonsense.log]).toEqual([
      ['closed unreachable'],
      ['closed unimplemented'],
      ['closed unreachable'],
    ]);
  },

  async 'a receiver that pauses makes send return false; when it resumes, everything arrives'({ net, server, open }) {
    const client = new Recorder();
    server.onMessage = () => server.stream.pause();
    const stream = open(client);
    const piece = Buffer.alloc(64 * 1024, 'x');
    let sent = 1;
    stream.send(Buffer.from(piece));
    await net.until(() => server.messages.length === 1);
    while (stream.send(Buffer.from(piece))) expect(++sent).toBeLessThan(10_000);
    sent++;
    expect(server.messages.length).toBe(1);
    server.onMessage = () => {};
    server.stream.resume();
    await net.until(() => client.drained === 1 && server.messages.length === sent);
    expect(new Set(server.messages)).toEqual(new Set([piece.toString()]));
  },

  async 'a paused receiver gets the rest before the end'({ net, server, open }) {
    const client = new Recorder();
    client.onMessage = () => client.stream.pause();
    server.onMessage = () => {
      for (const text of ['1', '2', '3']) server.stream.send(Buffer.from(text));
      server.stream.end();
    };
    const stream = open(client);
    stream.send(Buffer.from('request'));
    stream.end();
    for (const messages of [['1'], ['1', '2'], ['1', '2', '3']]) {
      await net.until(() => client.messages.length >= messages.length);
      expect(client.messages).toEqual(messages);
      client.stream.resume();
    }
    await net.until(() => client.closed);
    expect(client.end.kind).toBe('ok');
  },

  async 'large messages and empty ones survive'({ net, server, open }) {
    const client = new Recorder();
    server.onMessage = (text) => void server.stream.send(Buffer.from(text));
    const sent = ['', 'x'.repeat(5_000_000), '', 'y'.repeat(300_000)];
    const stream = open(client);
    for (const text of sent) stream.send(Buffer.from(text));
    await net.until(() => client.messages.length === sent.length);
    expect(client.messages.map((text) => text.length)).toEqual(sent.map((text) => text.length));
    expect(client.messages).toEqual(sent);
  },

  async 'many streams at once do not mix'(fixture) {
    const servers: Recorder[] = [];
    fixture.accept = (stream) => {
      const echo = new Recorder();
      echo.onMessage = (text) => void echo.stream.send(Buffer.from(text));
      echo.onEnded = () => echo.stream.end();
      servers.push(echo);
      echo.take(stream);
    };
    const clients = Array.from({ length: 200 }, (_, i) => {
      const client = new Recorder();
      const stream = fixture.open(client);
      for (const text of [`${i} a`, `${i} b`]) stream.send(Buffer.from(text));
      stream.end();
      return client;
    });
    await fixture.net.until(() => clients.every((client) => client.closed));
    expect(servers.length).toBe(200);
    expect(clients.map((client) => client.log)).toEqual(clients.map((_, i) => [`${i} a`, `${i} b`, 'closed ok']));
  },

  async 'nothing is called from within open, receive, send, resume or cancel'({ net, open }) {
    const clients = [net.address, net.silentAddress].map((address) => {
      const client = new Recorder();
      const stream = open(client, '/Test/Talk', address);
      stream.send(Buffer.from('request'));
      stream.resume();
      stream.cancel();
      expect(client.log).toEqual([]);
      return client;
    });
    await net.until(() => clients.every((client) => client.closed));
    expect(clients[0]?.end.kind).toBe('cancelled');
  },
};

/** Records the events of a stream, and fails the test if one follows the end. */
class Recorder {
  readonly log: string[] = [];
  readonly messages: string[] = [];
  drained = 0;
  stream!: MessageStream;
  end!: StreamEnd;
  onMessage: (text: string) => void = () => {};
  onEnded: () => void = () => {};

  get closed(): boolean {
    return this.end !== undefined;
  }

  take(stream: MessageStream): MessageStream {
    this.stream = stream;
    const note = (text: string) => {
      if (this.closed) throw new Error(`'${text.slice(0, 40)}' came after the end`);
      this.log.push(text);
    };
    const handler: StreamHandler = {
      message: (bytes) => {
        const text = bytes.toString();
        note(text);
        this.messages.push(text);
        this.onMessage(text);
      },
      ended: () => {
        note('ended');
        this.onEnded();
      },
      drained: () => void this.drained++,
      closed: (end) => {
        note(`closed ${end.kind}`);
        this.end = end;
      },
    };
    stream.receive(handler);
    return stream;
  }
}
