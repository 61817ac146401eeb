import { type GroupInput, GroupShard, type Moment, type ShareResult } from '@moldau/coordinator';
import { defaultConfiguration, type LeaderEpoch, NO_PRODUCER, type Offset, type Random, type Uuid } from '@moldau/core';
import { type GroupRecord, metadataRecord } from '@moldau/kafka-protocol';
import { ClusterImage, SHARE_STATE_VERSION } from '@moldau/metadata';
import type { Actor } from '../actor-states.ts';
import { type CoordinatorInput, type CoordinatorOutput, type CoordinatorView, GROUP, TOPIC } from './share-messages.ts';

const configuration = defaultConfiguration();
const AT = { now: 0, wall: 0, retentionTime: 0 } as Moment;

/** The coordinator's metadata never learns of an election, so only the stored state fences a deposed leader. */
const image = new ClusterImage();
const replicas = { replicas: [1], isr: [1], leader: 1, leaderEpoch: 0, removingReplicas: [], addingReplicas: [] };
for (const record of [
  metadataRecord('FeatureLevelRecord', { name: SHARE_STATE_VERSION, featureLevel: 1 }),
  metadataRecord('TopicRecord', { name: TOPIC.name, topicId: TOPIC.id }),
  metadataRecord('PartitionRecord', { topicId: TOPIC.id, partitionId: 0, ...replicas }),
])
  image.replay(record, { offset: image.endOffset, epoch: 1 as LeaderEpoch });

/**
 * The production group shard. Each input goes to a new coordinator, which loads the log first. A decision is committed
 * at once: to a leader, one that a failover loses is a lost call, and one that it keeps is a lost response.
 */
export class ShareCoordinatorActor implements Actor<CoordinatorInput, CoordinatorOutput, CoordinatorView> {
  readonly #log: GroupRecord[] = [];
  #uuids = 0;

  start(): readonly CoordinatorOutput[] {
    return this.handle({ type: 'reset' });
  }

  handle(input: CoordinatorInput): readonly CoordinatorOutput[] {
    if (input.type === 'call') {
      const [result] = this.#decide('shareState', { groupId: GROUP, operations: [input.operation] }) as ShareResult[];
      return [{ result: result! }];
    }
    const topics = [{ topicName: TOPIC.name, partitions: [{ partitionIndex: 0, startOffset: 0 }] }];
    this.#decide('alterShareGroupOffsets', { groupId: GROUP, topics });
    return [];
  }

  view(): CoordinatorView {
    return { stored: this.#load().survey.shareStates(GROUP)[0]! };
  }

  #decide(type: GroupInput['type'], request: object): unknown {
    const { records, whenCommitted } = this.#load().decide({ type, request } as GroupInput, AT);
    for (const record of records) this.#log.push(record);
    return whenCommitted.find((effect) => effect.type === 'response')?.reply;
  }

  #load(): GroupShard {
    const random = { uuid: () => `state ${++this.#uuids}` as Uuid } as Random;
    const shard = new GroupShard({ image, configuration, random });
    for (const [offset, record] of this.#log.entries())
      shard.replay({ type: 'record', record, offset: offset as Offset, producerId: NO_PRODUCER });
    return shard;
  }
}
