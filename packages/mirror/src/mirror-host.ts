import type { CopiedOffset, CopyResponse } from '@moldau/coordinator';
import { type Configuration, type ErrorCode, Errors, type NodeId, type Ports, type TopicId } from '@moldau/core';
import {
  type ClusterImage,
  type ConfigResource,
  type Mirror,
  type MirrorTopic,
  peerAddress,
  type TopicImage,
} from '@moldau/metadata';
import type { Partition } from '@moldau/replication';
import { call, type Method, type Sendable } from '@moldau/rpc';
import type { MirrorStatus } from './fetch/mirror-status.ts';
import { MirrorError } from './mirror-error.ts';
import type { MirrorSources } from './source/mirror-sources.ts';

interface ControllerResponse {
  readonly error: number;
  readonly leaderId: number;
  readonly message: string;
}

/** The group coordinator of this broker. A shard is one partition of `__consumer_offsets`. */
export interface MirrorGroups {
  /** Zero until the topic exists. */
  shardCount(): number;
  /** The shards that this broker serves. */
  servedShards(): number[];
  shardOf(groupId: string): number | undefined;
  createOffsetsTopic(): Promise<void>;
  /** Resolves to whether each offset is now the group's offset here, or to an error. */
  copyOffsets(groupId: string, offsets: readonly CopiedOffset[], isProven: boolean): Promise<CopyResponse | ErrorCode>;
  /** The same for a share group. It rejects with a MirrorError if this cluster cannot have share groups. */
  copyShareOffsets(
    groupId: string,
    offsets: readonly CopiedOffset[],
    isProven: boolean,
  ): Promise<(CopyResponse & { readonly isInUse: boolean }) | ErrorCode>;
  /** Resolves to the controller's reason if it rejects the value. It rejects with a MirrorError if that may pass. */
  setConfig(resource: ConfigResource, name: string, value: string): Promise<string | undefined>;
}

/** What the management of mirrors needs from its broker. */
export interface MirrorHost extends Pick<Ports, 'clock' | 'timers' | 'random' | 'transport' | 'logger' | 'metrics'> {
  readonly nodeId: NodeId;
  readonly configuration: Configuration;
  readonly image: ClusterImage;
  readonly sources: MirrorSources;
  readonly fetchers: {
    status(topicId: TopicId, partition: number): MirrorStatus | undefined;
    fillTrailingGap(topicId: TopicId, partition: number): void;
  };
  readonly replicas: { partition(topicId: TopicId, partition: number): Partition | undefined };
  readonly groups: MirrorGroups;
  readonly controller: {
    call<Request, Response extends ControllerResponse>(
      method: Method<Request, Response>,
      request: Sendable<Request>,
      options: { readonly timeoutMs: number },
      done: (error: unknown, response?: Response) => void,
    ): unknown;
  };
}

/** A topic of a mirror, with its name and partitions in this cluster. */
export type LocalTopic = MirrorTopic & Pick<TopicImage, 'name' | 'partitions'>;

const CONTROLLER_TIMEOUT_MS = 10_000;

/** Throws the controller's error. All calls about mirrors are safe to repeat. */
export function callController<Request, Response extends ControllerResponse>(
  { controller }: Pick<MirrorHost, 'controller'>,
  method: Method<Request, Response>,
  request: Sendable<Request>,
): Promise<Response> {
  return new Promise((resolve, reject) => {
    controller.call(method, request, { timeoutMs: CONTROLLER_TIMEOUT_MS }, (error, response) => {
      if ((error as { kind?: string } | undefined)?.kind === 'unimplemented')
        reject(new MirrorError(Errors.UNSUPPORTED_VERSION, 'the active controller cannot mirror; upgrade all nodes'));
      else if (response === undefined)
        reject(new MirrorError(Errors.NOT_CONTROLLER, 'no active controller responds; start a majority of the voters'));
      else if (response.error !== Errors.NONE) reject(new MirrorError(response.error, response.message));
      else resolve(response);
    });
  });
}

/** Calls the peer port of another broker. Resolves to undefined if it does not respond. */
export function callBroker<Request, Response>(
  { image, transport, clock, timers }: MirrorHost,
  id: NodeId,
  method: Method<Request, Response>,
  request: Sendable<Request>,
  timeoutMs: number,
): Promise<Response | undefined> {
  const address = peerAddress(image.brokers.get(id));
  return new Promise((resolve) => {
    if (address === undefined) resolve(undefined);
    else call(transport, address, method, request, { timeoutMs, clock, timers }, (_end, response) => resolve(response));
  });
}

export function findMirror(image: ClusterImage, name: string): Mirror {
  const mirror = image.mirrors.all.get(name);
  if (mirror !== undefined) return mirror;
  throw new MirrorError(Errors.RESOURCE_NOT_FOUND, `there is no mirror '${name}'; moldau mirror list shows the names`);
}

/** Sorted by name. */
export function topicsOf(image: ClusterImage, mirror: string): LocalTopic[] {
  return image.mirrors
    .topicsOf(mirror)
    .map((topic) => withPartitions(image, topic))
    .sort((one, other) => (one.name < other.name ? -1 : 1));
}

export function findTopic(image: ClusterImage, mirror: string, name: string): LocalTopic {
  const id = image.topicNamed(name)?.id;
  const topic = id && image.mirrors.topic(id);
  if (topic?.mirror === mirror) return withPartitions(image, topic);
  throw new MirrorError(Errors.RESOURCE_NOT_FOUND, `mirror '${mirror}' has no topic '${name}'`);
}

function withPartitions(image: ClusterImage, topic: MirrorTopic): LocalTopic {
  const { name, partitions } = image.topics.get(topic.topicId)!;
  return { ...topic, name, partitions };
}
