import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { Errors } from '@moldau/core';
import { type ApiName, apis, readRequestHeader, responseFrame } from '@moldau/kafka-protocol';
import { responseOf } from '../kit/protocol/frames.ts';

/** The highest version of each API. An API that is left out is not offered. */
export type VersionCaps = { readonly [Name in ApiName]?: number };

/** Makes a broker look older, by lowering the versions in its ApiVersions responses. The client id selects the caps. */
export class CappedProxy {
  /** The requests that exceeded their caps. Each has closed its connection. */
  readonly violations: string[] = [];
  /** The port of the broker, which must advertise the proxy's address. */
  brokerPort = 0;
  readonly #capsByClient: Readonly<Record<string, VersionCaps>>;
  readonly #server = createServer({ noDelay: true }, (client) => this.#forward(client));

  constructor(capsByClient: Readonly<Record<string, VersionCaps>>) {
    this.#capsByClient = capsByClient;
  }

  /** Resolves to the address of the proxy. */
  async listen(): Promise<string> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    return `127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.#server.close();
  }

  #forward(client: Socket): void {
    const broker = connect({ port: this.brokerPort, host: '127.0.0.1', noDelay: true });
    client.on('error', () => {}).once('close', () => broker.destroy());
    broker.on('error', () => {}).once('close', () => client.destroy());
    const rewrites = new Map<number, (frame: Buffer) => Buffer>();
    onFrames(client, (frame) => {
      const { apiKey, apiVersion, correlationId, clientId } = readRequestHeader(frame, 4);
      const caps = this.#capsByClient[clientId ?? ''];
      if (caps !== undefined && apiKey === apis.apiVersions.key)
        rewrites.set(correlationId, (response) => capped(response, apiVersion, caps));
      else if (caps !== undefined && apiVersion > capOf(caps, apiKey)) {
        this.violations.push(`version ${apiVersion} of API ${apiKey}`);
        return client.destroy();
      }
      return broker.write(frame);
    });
    onFrames(broker, (frame) => client.write(rewrites.get(frame.readInt32BE(4))?.(frame) ?? frame));
  }
}

function capOf(caps: VersionCaps, apiKey: number): number {
  return Object.entries(caps).find(([name]) => apis[name as ApiName].key === apiKey)?.[1] ?? -1;
}

/** A broker rejects a version of ApiVersions that it does not know with a response of version 0. */
function capped(frame: Buffer, version: number, caps: VersionCaps): Buffer {
  const apiKeys = responseOf('apiVersions', version, frame.subarray(4))
    .apiKeys.map((api) => ({ ...api, maxVersion: Math.min(api.maxVersion, capOf(caps, api.apiKey)) }))
    .filter(({ minVersion, maxVersion }) => minVersion <= maxVersion);
  const isKnown = version <= caps.apiVersions!;
  const response = isKnown
    ? { errorCode: Errors.NONE, apiKeys }
    : {
        errorCode: Errors.UNSUPPORTED_VERSION,
        apiKeys: apiKeys.filter(({ apiKey }) => apiKey === apis.apiVersions.key),
      };
  return Buffer.concat(responseFrame(apis.apiVersions, isKnown ? version : 0, frame.readInt32BE(4), response));
}

/** Calls `take` with each frame, including its size. */
function onFrames(socket: Socket, take: (frame: Buffer) => unknown): void {
  let rest = Buffer.alloc(0);
  socket.on('data', (chunk: Buffer) => {
    rest = Buffer.concat([rest, chunk]);
    while (rest.length >= 4 && rest.length >= 4 + rest.readInt32BE(0)) {
      const end = 4 + rest.readInt32BE(0);
      take(rest.subarray(0, end));
      rest = rest.subarray(end);
    }
  });
}
