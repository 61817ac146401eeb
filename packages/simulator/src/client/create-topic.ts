import { Errors, uuidFromBytes } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { ClusterClient, SimulatedTopic } from './cluster-client.ts';

export interface TopicSpec {
  readonly name: string;
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly configs: ReadonlyMap<string, string>;
}

const CREATION_MS = 1500;

type Response = { readonly topics: readonly { readonly error: number }[] };

/** Retries until the topic exists. */
export function createTopic(client: ClusterClient, spec: TopicSpec, done: (topic: SimulatedTopic) => void): void {
  const { name, partitions } = spec;
  const request = { topics: [{ ...spec, assignment: [] }], timeoutMs: CREATION_MS, validateOnly: false };
  // After a lost response the topic already exists.
  const created = ({ topics }: Response) =>
    topics[0]?.error === Errors.NONE || topics[0]?.error === Errors.TOPIC_ALREADY_EXISTS;
  client.send(methods.Admin.CreateTopics, request, created, () => {
    const metadataRequest = { topics: [name], topicIds: [], allTopics: false, createMissing: false, internal: false };
    const known = ({ topics }: Response) => topics[0]?.error === Errors.NONE;
    client.send(methods.Admin.Metadata, metadataRequest, known, ({ topics }) => {
      done({ name, id: uuidFromBytes(topics[0]!.id), partitions });
    });
  });
}
