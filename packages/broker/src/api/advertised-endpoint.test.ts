import type { NodeId } from '@moldau/core';
import type { BrokerRegistration } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { advertisedEndpoint } from './advertised-endpoint.ts';

function broker(id: number, host: string, port: number, peerHost: string): BrokerRegistration {
  const endpoints = [
    { name: 'PLAINTEXT', host, port },
    { name: 'PEER', host: peerHost, port: 9093 },
  ];
  return { id, endpoints } as unknown as BrokerRegistration;
}

const own = broker(1, '', 9092, 'one');

test.each([
  ['this broker without a host', own, '127.0.0.1'],
  ['a broker with a host', broker(2, 'given', 9092, 'two'), 'given'],
  ['another broker on the same port', broker(2, '', 9092, 'two'), 'two'],
  ['another broker on another port, which may be on this machine', broker(2, '', 9192, 'two'), '127.0.0.1'],
])('a client that connected to 127.0.0.1 gets the host of %s', (_, registration, host) => {
  const here = { nodeId: 1 as NodeId, image: { brokers: new Map([[own.id, own]]) } };
  const requester = { listener: 'PLAINTEXT', localAddress: '127.0.0.1:9092' };
  expect(advertisedEndpoint(registration, requester, here)?.host).toBe(host);
});
