import { type Uuid, uuidFromBytes, uuidToBytes } from '@moldau/core';
import type { RaftRequest, RaftResponse, ResponseTo } from '@moldau/raft';
import { type Method, methods } from '@moldau/rpc';
import type { FetchFields } from './node-announcement.ts';

/**
 * Raft's messages have the fields of quorum.proto. On the wire, directory ids are bytes, and a fetch describes its
 * sender.
 */
interface QuorumMethod {
  // biome-ignore lint/suspicious/noExplicitAny: one table over five methods; the functions below keep the types
  readonly method: Method<any, any>;
  readonly directoryFields: readonly string[];
}

const table: Readonly<Record<RaftRequest['type'], QuorumMethod>> = {
  vote: { method: methods.Quorum.Vote, directoryFields: ['candidateDirectoryId', 'voterDirectoryId'] },
  beginQuorumEpoch: { method: methods.Quorum.BeginQuorumEpoch, directoryFields: ['voterDirectoryId'] },
  endQuorumEpoch: { method: methods.Quorum.EndQuorumEpoch, directoryFields: [] },
  fetch: { method: methods.Quorum.Fetch, directoryFields: ['replicaDirectoryId'] },
  fetchSnapshot: { method: methods.Quorum.FetchSnapshot, directoryFields: ['replicaDirectoryId'] },
};

export const quorumRequests = Object.keys(table) as RaftRequest['type'][];

// biome-ignore lint/suspicious/noExplicitAny: see the table
export function quorumMethod(type: RaftRequest['type']): Method<any, any> {
  return table[type].method;
}

export function requestToWire(request: RaftRequest, fetchFields: FetchFields): object {
  const message: Record<string, unknown> = { ...request, ...(request.type === 'fetch' && fetchFields) };
  for (const field of table[request.type].directoryFields)
    if (message[field] !== undefined) message[field] = uuidToBytes(message[field] as Uuid);
  return message;
}

/** An absent directory id becomes ZERO_UUID. */
export function requestFromWire(type: RaftRequest['type'], message: Record<string, unknown>): RaftRequest {
  const request: Record<string, unknown> = { ...message, type };
  for (const field of table[type].directoryFields) request[field] = uuidFromBytes(message[field] as Buffer);
  return request as unknown as RaftRequest;
}

export function responseFromWire<Request extends RaftRequest>(request: Request, message: object): ResponseTo<Request> {
  return { ...message, type: request.type } as unknown as ResponseTo<Request>;
}

export function responseToWire(response: RaftResponse): object {
  return response;
}
