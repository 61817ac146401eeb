import { type Uuid, uuidFromBytes, uuidToBytes } from '@moldau/core';
import type { RaftRequest, RaftResponse, ResponseTo } from '@moldau/raft';
import { type Method, methods } from '@moldau/rpc';
import type { AnnouncedLevels } from './node-versions.ts';

/**
 * Raft's messages have the fields of quorum.proto. On the wire, directory ids are bytes, and a fetch carries the
 * sender's feature levels.
 */
interface QuorumMethod {
  // biome-ignore lint/suspicious/noExplicitAny: one table over five methods; the functions below keep the types
  readonly method: Method<any, any>;
  readonly directoryField?: 'candidateDirectoryId' | 'replicaDirectoryId';
}

const table: Readonly<Record<RaftRequest['type'], QuorumMethod>> = {
  vote: { method: methods.Quorum.Vote, directoryField: 'candidateDirectoryId' },
  beginQuorumEpoch: { method: methods.Quorum.BeginQuorumEpoch },
  endQuorumEpoch: { method: methods.Quorum.EndQuorumEpoch },
  fetch: { method: methods.Quorum.Fetch, directoryField: 'replicaDirectoryId' },
  fetchSnapshot: { method: methods.Quorum.FetchSnapshot },
};

export const quorumRequests = Object.keys(table) as RaftRequest['type'][];

// biome-ignore lint/suspicious/noExplicitAny: see the table
export function quorumMethod(type: RaftRequest['type']): Method<any, any> {
  return table[type].method;
}

export function requestToWire(request: RaftRequest, levels: AnnouncedLevels): object {
  const field = table[request.type].directoryField;
  if (field === undefined) return request;
  const fields = request as unknown as Record<string, unknown>;
  return { ...request, [field]: uuidToBytes(fields[field] as Uuid), ...levels };
}

export function requestFromWire(type: RaftRequest['type'], message: Record<string, unknown>): RaftRequest {
  const field = table[type].directoryField;
  const directory = field === undefined ? {} : { [field]: uuidFromBytes(message[field] as Buffer) };
  return { ...message, ...directory, type } as unknown as RaftRequest;
}

export function responseFromWire<Request extends RaftRequest>(request: Request, message: object): ResponseTo<Request> {
  return { ...message, type: request.type } as unknown as ResponseTo<Request>;
}

export function responseToWire(response: RaftResponse): object {
  return response;
}
