import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { Client } from '@grpc/grpc-js';
import {
  type ClientOptions,
  clientConfiguration,
  Errors,
  errorInfo,
  hasTls,
  type Instant,
  MoldauError,
} from '@moldau/core';
import { methods } from '@moldau/rpc';
import { channelCredentials, channelOptions } from '@moldau/rpc/grpc';
import { type ClientExchange, clientAuthenticator } from '@moldau/security';

/** Opens a raw gRPC channel with the TLS and SASL settings of `options`. Throws a MoldauError or a gRPC error. */
export async function openChannel(address: string, options: ClientOptions, deadline: number): Promise<Client> {
  const configuration = clientConfiguration(options);
  const clock = { now: () => performance.now() as Instant };
  const attempt = await clientAuthenticator(configuration, { random: { bytes: randomBytes }, clock, readFile })?.(
    address,
  );
  const secure = hasTls(configuration['security.protocol'])
    ? (await import('@moldau/security/tls')).clientTls(configuration, () => {})
    : undefined;
  const client = new Client(address, channelCredentials(address, secure), channelOptions({}));
  if (attempt !== undefined && 'first' in attempt) await authenticate(client, address, attempt, deadline);
  return client;
}

async function authenticate(
  client: Client,
  address: string,
  exchange: ClientExchange,
  deadline: number,
): Promise<void> {
  const { path, request, response } = methods.Session.Authenticate;
  const encode = (token: Buffer) => Buffer.from(request.encode({ mechanism: exchange.mechanism, token }));
  const call = client.makeBidiStreamRequest(path, encode, (bytes) => response.decode(bytes), { deadline });
  call.write(exchange.first);
  for await (const { token, error, message } of call) {
    if (error !== Errors.NONE)
      throw new MoldauError(errorInfo(error).name, `authenticating to ${address} (${message})`);
    const nextToken = exchange.next(token);
    if (nextToken === undefined) call.end();
    else call.write(nextToken);
  }
}
