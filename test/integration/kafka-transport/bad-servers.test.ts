import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { connect } from '@moldau/client';
import { apiVersionsResponse } from '@moldau/kafka-client/testing';
import { apis, readRequestHeader, responseFrame } from '@moldau/kafka-protocol';
import { describe, expect, onTestFinished, test } from 'vitest';

/** Longer than any test, so an error that comes only with the timeout fails its test. */
const timeoutMs = 3_600_000;

async function listen(server: Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Rejects HTTP/2 and TLS as Kafka does, and serves ApiVersions. It ends the connection with `reply` to any other request. */
function brokenBroker(reply: (correlationId: string) => string): Promise<string> {
  const server = createServer((socket) =>
    socket
      .on('error', () => {})
      .on('data', (frame: Buffer) => {
        if (frame.readUInt32BE() !== frame.length - 4) return void socket.destroy();
        const { apiKey, apiVersion, correlationId } = readRequestHeader(frame, 4);
        if (apiKey !== apis.apiVersions.key) return void socket.end(reply(frame.toString('hex', 8, 12)), 'hex');
        socket.write(Buffer.concat(responseFrame(apis.apiVersions, apiVersion, correlationId, apiVersionsResponse())));
      }),
  );
  return listen(server);
}

describe.each(['auto', 'kafka'] as const)('with the protocol %s, connect names', (protocol) => {
  test('an HTTP server', async () => {
    const bootstrap = await listen(createHttpServer());
    await expect(connect({ bootstrap, protocol, timeoutMs })).rejects.toThrow(/HTTP.*port/);
  });

  test('several HTTP servers', async () => {
    const bootstrap = [await listen(createHttpServer()), await listen(createHttpServer())];
    await expect(connect({ bootstrap, protocol, timeoutMs })).rejects.toThrow(/HTTP.*port/);
  });

  test('a broker without TLS', async () => {
    const failure = connect({ bootstrap: await brokenBroker(() => ''), securityProtocol: 'SSL', protocol, timeoutMs });
    await expect(failure).rejects.toThrow(/does not use TLS.*set security\.protocol/);
  });

  test.each([
    ['a response that lacks fields', (id: string) => `00000006${id}0000`, /sent an invalid Metadata response/],
    ['a response that is cut off', (id: string) => `00000100${id}0000`, /in the middle of a response/],
    ['an oversized response', (id: string) => `7fffffff${id}`, /response of 2147483647 bytes, but the limit is/],
  ])('%s', async (_, reply, cause) => {
    const failure = connect({ bootstrap: await brokenBroker(reply), protocol, timeoutMs });
    await expect(failure).rejects.toMatchObject({
      error: 'BROKER_NOT_AVAILABLE',
      message: expect.stringMatching(cause),
    });
  });
});

test('an unknown protocol is rejected with the known ones', async () => {
  const failure = connect({ bootstrap: await listen(createServer()), protocol: 'grpc' as never });
  await expect(failure).rejects.toThrow(/protocol 'grpc' is unknown.*'auto', 'moldau' or 'kafka'/);
});
