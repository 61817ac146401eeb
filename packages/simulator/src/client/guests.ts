import { type Instant, type Ports, ZERO_UUID } from '@moldau/core';
import type { ApiName, RequestInputOf } from '@moldau/kafka-protocol';
import { ResourceType } from '@moldau/metadata';
import { AclResource, isDenial, Operation, Pattern, Permission } from '@moldau/security';
import { GUESTS, type Right, RightsHistory } from '../checks/rights-history.ts';
import type { ClusterWorld } from '../cluster/cluster-world.ts';
import { doorOf, KAFKA_DOOR } from '../network/simulated-socket.ts';
import { JUDGED_TOPIC } from './judged-topic.ts';
import { KafkaCaller } from './kafka-caller.ts';

const { ALL, READ, WRITE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS } = Operation;
const { TOPIC, GROUP } = AclResource;

/** Mean pauses. */
const QUESTION_MS = 400;
const CHANGE_MS = 1500;
/** So few that each of them often decides. */
const ENTRIES_MAX = 6;

interface Question {
  readonly name: ApiName;
  readonly version?: number;
  readonly request: object;
  /** Undefined: only what comes of it is looked at. */
  readonly right?: Right;
}

/** Users with few rights, whose entries a super user changes all the time. They keep their connections meanwhile. */
export class Guests {
  readonly #history = new RightsHistory();
  readonly checks = [this.#history.unchanged, this.#history.newest];
  readonly #world: ClusterWorld;
  readonly #callers = new Map<string, KafkaCaller>();
  #ports!: Ports;
  #asked = 0;
  #stopped = false;

  constructor(world: ClusterWorld) {
    this.#world = world;
    world.watch.onMetadata((record, offset) => this.#history.committed(record, offset));
  }

  start(): void {
    this.#world.addClient().start((ports) => {
      this.#ports = ports;
      this.#repeat(CHANGE_MS, () => this.#change());
      this.#repeat(QUESTION_MS, () => this.#ask());
    });
  }

  stop(): void {
    this.#stopped = true;
  }

  #repeat(pauseMs: number, work: () => void): void {
    const { clock, timers, random } = this.#ports;
    timers.at((clock.now() + random.next() * 2 * pauseMs) as Instant, () => {
      if (this.#stopped) return;
      work();
      this.#repeat(pauseMs, work);
    });
  }

  /** No entry lets a guest make a topic, or write to one that there is. */
  #change(): void {
    const caller = this.#caller(this.#pick(this.#world.brokerIds), KAFKA_DOOR);
    const { entries } = this.#history;
    if (this.#ports.random.integer(ENTRIES_MAX) + 2 < entries.length) {
      const { resourceType, resourceName, patternType, principal, host, ...rest } = this.#pick(entries);
      const named = {
        resourceTypeFilter: resourceType,
        resourceNameFilter: resourceName,
        patternTypeFilter: patternType,
      };
      const filters = [{ ...rest, ...named, principalFilter: principal, hostFilter: host }];
      return caller.ask('deleteAcls', { filters }, () => {});
    }
    const resourceType = this.#pick([TOPIC, GROUP]);
    const resourceName = this.#pick(['*', 'a', 'a']);
    const operations = resourceName === '*' ? [READ, DESCRIBE, ALTER_CONFIGS] : [ALL, ALL, READ, WRITE, ALTER_CONFIGS];
    const entry = {
      resourceType,
      resourceName,
      resourcePatternType: resourceName === '*' ? Pattern.LITERAL : Pattern.PREFIXED,
      principal: this.#pick(['User:alice', 'Role:ops', 'User:*']),
      host: '*',
      operation: this.#pick(operations),
      permissionType: this.#pick([Permission.ALLOW, Permission.ALLOW, Permission.DENY]),
    };
    caller.ask('createAcls', { creations: [entry] }, () => {});
  }

  #ask(): void {
    const guest = this.#pick(Object.keys(GUESTS));
    const member = this.#world.members[this.#pick(this.#world.brokerIds) - 1]!;
    const { running } = member;
    if (running === undefined) return;
    const since = running.node.loader.image.endOffset;
    const { name, version, request, right } = this.#pick(this.#questions(`${guest}-${++this.#asked}`));
    const judge = (response: object | undefined) => {
      if (response === undefined || right === undefined || member.running !== running || !this.#isFollowed) return;
      const codes = [...JSON.stringify(response).matchAll(/"errorCode":(-?\d+)/g)].map(([, code]) => Number(code));
      const isRefused = codes.some(isDenial);
      // Another error of a forwarded request may mean that no controller has heard it.
      if (isRefused || name !== 'incrementalAlterConfigs' || codes[0] === 0)
        this.#history.answered(GUESTS[guest]!, right, !isRefused, since, name);
    };
    this.#caller(member.id, doorOf(guest)).ask(name, request as RequestInputOf<ApiName>, judge, version);
  }

  #questions(own: string): Question[] {
    const topic = this.#pick(['absent', JUDGED_TOPIC]);
    const onTopic = (operation: number, name = topic) => ({ operation, type: TOPIC, name });
    const group = { operation: DESCRIBE, type: GROUP, name: 'any' };
    const partitions = [{ partition: 0, fetchOffset: 2 ** 40, partitionMaxBytes: 1 }];
    const fetch = { maxWaitMs: 0, minBytes: 0, topics: [{ topic, partitions }], forgottenTopicsData: [] };
    const produce = {
      acks: 1,
      timeoutMs: 100,
      topicData: [{ name: 'absent', partitionData: [{ index: 0, records: null }] }],
    };
    const resources = [{ resourceType: ResourceType.TOPIC, resourceName: 'absent', configurationKeys: null }];
    const configs = [{ name: 'consumer.session.timeout.ms', configOperation: 0, value: '7000' }];
    const changed = [{ resourceType: ResourceType.GROUP, resourceName: `a-${own}`, configs }];
    return [
      { name: 'fetch', version: 12, request: fetch, right: onTopic(READ) },
      { name: 'produce', version: 12, request: produce, right: onTopic(WRITE, 'absent') },
      { name: 'describeConfigs', request: { resources }, right: onTopic(DESCRIBE_CONFIGS, 'absent') },
      {
        name: 'metadata',
        request: { topics: [{ name: topic }], allowAutoTopicCreation: false },
        right: onTopic(DESCRIBE),
      },
      {
        name: 'metadata',
        request: { topics: [{ name: `new-${own}`, topicId: ZERO_UUID }], allowAutoTopicCreation: true },
      },
      { name: 'describeGroups', request: { groups: ['any'], includeAuthorizedOperations: false }, right: group },
      {
        name: 'incrementalAlterConfigs',
        request: { resources: changed, validateOnly: false },
        right: { ...group, operation: ALTER_CONFIGS, name: `a-${own}` },
      },
    ];
  }

  /** Whether the history has all that any node knows to be committed. */
  get #isFollowed(): boolean {
    const { members, watch } = this.#world;
    return members.every(({ running }) => (running?.node.loader.image.endOffset ?? 0) <= watch.image.endOffset);
  }

  #caller(brokerId: number, door: string): KafkaCaller {
    const address = this.#world.addresses[this.#world.brokerIds.indexOf(brokerId as never)]!;
    const key = `${address} ${door}`;
    if (!this.#callers.get(key)?.isOpen) this.#callers.set(key, new KafkaCaller(this.#ports, address, door));
    return this.#callers.get(key)!;
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[this.#ports.random.integer(items.length)]!;
  }
}
