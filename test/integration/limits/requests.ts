// Sends a request over Kafka's protocol, gRPC or HTTP, and summarizes the response as a short string.
import { once } from 'node:events';
import { connect as connectHttp2, type OutgoingHttpHeaders } from 'node:http2';
import { connect, type Socket } from 'node:net';
import { type ErrorCode, errorInfo } from '@moldau/core';
import type { ApiName, RequestInputOf, ResponseOf } from '@moldau/kafka-protocol';
import { KafkaConversation } from '../../kit/protocol/kafka-conversation.ts';

export const CLOSED = 'connection closed';

/** Returns the distinct error names in the response, or CLOSED. */
export async function kafka<Name extends ApiName>(
  port: number,
  name: Name,
  request: RequestInputOf<Name>,
): Promise<string> {
  try {
    const names = Array.from(errorCodesIn(await responseTo(port, name, request)), (code) => errorInfo(code).name);
    return [...new Set(names)].join(', ');
  } catch (error) {
    if ((error as Error).message.includes('closed the connection')) return CLOSED;
    throw error;
  }
}

export async function responseTo<Name extends ApiName>(
  port: number,
  name: Name,
  request: RequestInputOf<Name>,
): Promise<ResponseOf<Name>> {
  const conversation = await KafkaConversation.open(port);
  try {
    return await conversation.request(name, request);
  } finally {
    conversation.close();
  }
}

function* errorCodesIn(value: unknown): Generator<ErrorCode> {
  if (typeof value !== 'object' || value === null || Buffer.isBuffer(value)) return;
  for (const [field, content] of Object.entries(value)) {
    if (field === 'errorCode') yield content;
    else yield* errorCodesIn(content);
  }
}

/** Returns `OK`, or the gRPC status and its message. */
export async function grpc(port: number, path: string, message: Buffer, encoding?: 'gzip'): Promise<string> {
  const prefix = Buffer.from([encoding === undefined ? 0 : 1, 0, 0, 0, 0]);
  prefix.writeUInt32BE(message.length, 1);
  const session = connectHttp2(`http://127.0.0.1:${port}`, { maxSessionMemory: 1000 }).on('error', () => {});
  const headers = { ':method': 'POST', ':path': path, 'content-type': 'application/grpc', te: 'trailers' };
  const stream = session.request({ ...headers, 'grpc-encoding': encoding ?? 'identity' });
  try {
    return await new Promise((resolve, reject) => {
      const onHeaders = ({ 'grpc-status': status, 'grpc-message': text }: OutgoingHttpHeaders) => {
        if (status !== undefined) resolve(status === '0' ? 'OK' : `status ${status}: ${decodeURI(String(text))}`);
      };
      stream.on('response', onHeaders).on('trailers', onHeaders).on('error', reject);
      stream.on('close', () => resolve(CLOSED)).resume();
      stream.write(prefix);
      stream.end(message);
    });
  } finally {
    session.destroy();
  }
}

/** Returns the HTTP status code. */
export async function http(port: number, path: string, init: RequestInit = {}): Promise<string> {
  const response = await fetch(`http://127.0.0.1:${port}${path}`, init);
  await response.arrayBuffer();
  return String(response.status);
}

/** Sends the requests in one write. Returns `200` if all succeed, or CLOSED. */
export async function pipelined(port: number, count: number): Promise<string> {
  const socket = await open(port);
  socket.write('GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n'.repeat(count));
  let text = '';
  const outcome = await new Promise<string>((resolve) => {
    socket.once('close', () => resolve(CLOSED));
    socket.on('data', (chunk) => {
      text += chunk;
      if (text.split('HTTP/1.1 200').length > count) resolve('200');
    });
  });
  socket.destroy();
  return outcome;
}

export async function open(port: number): Promise<Socket> {
  const socket = connect(port, '127.0.0.1');
  await once(socket, 'connect');
  return socket.on('error', () => {}); // The tests check only whether the socket is closed.
}
