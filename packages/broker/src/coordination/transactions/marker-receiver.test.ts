import type { MessageStream, Peer, StreamHandler } from '@moldau/core';
import { ScenarioNode, ScenarioWorld } from '@moldau/replication/testing';
import { messages } from '@moldau/rpc';
import { collectGarbage } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { MarkerReceiver } from './marker-receiver.ts';

const Request = messages.peer.WriteMarkersRequest;

function setUp() {
  const receiver = new MarkerReceiver({ write() {} }, new ScenarioNode(new ScenarioWorld(), 'broker:1'));
  const cancelled: number[] = [];
  const open = (number: number) => {
    let handler!: StreamHandler;
    const stream = {
      receive(given: StreamHandler) {
        handler = given;
      },
      cancel: () => void cancelled.push(number),
    } as unknown as MessageStream;
    receiver.accept(stream, {} as Peer);
    handler.message(Request.encode(Request.create({ brokerId: 2, brokerEpoch: 7, stream: number })));
    const close = () => {
      handler.closed({ kind: 'failed', message: 'the broker has stopped' });
      return new WeakRef(stream);
    };
    return { close };
  };
  return { open, cancelled };
}

test('a closed stream is garbage-collected, and older streams of its broker stay fenced', async () => {
  const { open, cancelled } = setUp();
  const closed = open(2).close();
  await new Promise(setImmediate);
  collectGarbage();
  expect(closed.deref()).toBeUndefined();
  open(1);
  expect(cancelled).toEqual([1]);
});

test('a stream is fenced by its successor, even if its predecessor closes in between', () => {
  const { open, cancelled } = setUp();
  const first = open(1);
  open(2);
  first.close();
  open(3);
  expect(cancelled).toEqual([1, 2]);
});
