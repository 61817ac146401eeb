import { type Ports, runAfter, ZERO_UUID } from '@moldau/core';
import type { ApiName, RequestInputOf } from '@moldau/kafka-protocol';
import { ResourceType } from '@moldau/metadata';
import { AclResource, isDenial, Operation, Pattern, Permission } from '@moldau/security';
import { ACL_USERS, AclHistory, type RequiredPermission } from '../checks/acl-history.ts';
import { RESTRICTED_USER } from '../cluster/client-services.ts';
import type { ClusterWorld } from '../cluster/cluster-world.ts';
import { KAFKA_METHOD, kafkaMethodFor } from '../network/simulated-socket.ts';
import type { Party } from '../run/party.ts';
import { KafkaConnection } from './kafka-connection.ts';

const { ALL, READ, WRITE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS } = Operation;
const { TOPIC, GROUP } = AclResource;

/** The mean pauses between requests and between ACL changes. */
const REQUEST_MS = 400;
const CHANGE_MS = 1500;
/** Limits the number of ACLs, roughly. With only a few, each change is likely to affect the result of a request. */
const ENTRIES_MAX = 6;

interface Probe {
  readonly name: ApiName;
  readonly version?: number;
  readonly request: object;
  /**
   * The permission that the request needs. If undefined, only its effect on the metadata is checked, not the response.
   */
  readonly required?: RequiredPermission;
}

/**
 * Users with few permissions send requests over long-lived connections while a super user keeps changing their ACLs.
 */
export class AclWorkload implements Party {
  readonly #history = new AclHistory();
  readonly checks = [this.#history.unchanged, this.#history.newest];
  readonly #world: ClusterWorld;
  readonly #connections = new Map<string, KafkaConnection>();
  #ports!: Ports;
  #probeCount = 0;
  #stopped = false;

  constructor(world: ClusterWorld) {
    this.#world = world;
    world.monitor.onMetadata((record, offset) => this.#history.committed(record, offset));
  }

  start(): void {
    this.#world.addClient().start((ports) => {
      this.#ports = ports;
      this.#repeat(CHANGE_MS, () => this.#change());
      this.#repeat(REQUEST_MS, () => this.#probe());
    });
  }

  stop(): void {
    this.#stopped = true;
  }

  #repeat(pauseMs: number, work: () => void): void {
    const { random } = this.#ports;
    runAfter(this.#ports, random.next() * 2 * pauseMs, () => {
      work();
      this.#repeat(pauseMs, work);
    });
  }

  /** Creates or deletes an ACL. No ACL lets a user create a topic or write to an existing one. */
  #change(): void {
    const connection = this.#connection(this.#pick(this.#world.brokerIds), KAFKA_METHOD);
    const entries = this.#history.entries.filter(({ principal, permissionType }) =>
      this.#stopped ? permissionType === Permission.DENY : principal !== RESTRICTED_USER.principal,
    );
    // In the end it deletes the denials, which would hold up other workloads.
    if (this.#stopped && entries.length === 0) return;
    if (this.#stopped || this.#ports.random.integer(ENTRIES_MAX) + 2 < entries.length) {
      const { resourceType, resourceName, patternType, principal, host, ...rest } = this.#pick(entries);
      const named = {
        resourceTypeFilter: resourceType,
        resourceNameFilter: resourceName,
        patternTypeFilter: patternType,
      };
      const filters = [{ ...rest, ...named, principalFilter: principal, hostFilter: host }];
      return connection.send('deleteAcls', { filters }, () => {});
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
    connection.send('createAcls', { creations: [entry] }, () => {});
  }

  #probe(): void {
    const user = this.#pick(Object.keys(ACL_USERS));
    const member = this.#world.members[this.#pick(this.#world.brokerIds) - 1]!;
    const { running } = member;
    if (running === undefined || this.#stopped) return;
    const since = running.node.loader.image.endOffset;
    const { name, version, request, required } = this.#pick(this.#probes(`${user}-${++this.#probeCount}`));
    const check = (response: object | undefined) => {
      if (response === undefined || required === undefined || member.running !== running || !this.#isFollowed) return;
      const codes = [...JSON.stringify(response).matchAll(/"errorCode":(-?\d+)/g)].map(([, code]) => Number(code));
      const isDenied = codes.some(isDenial);
      // IncrementalAlterConfigs is authorized by the controller. After any error but a denial, it may never have
      // arrived.
      if (isDenied || name !== 'incrementalAlterConfigs' || codes[0] === 0)
        this.#history.responded(ACL_USERS[user]!, required, !isDenied, since, name);
    };
    this.#connection(member.id, kafkaMethodFor(user)).send(name, request as RequestInputOf<ApiName>, check, version);
  }

  #probes(own: string): Probe[] {
    const existing = Array.from(this.#world.image.topics.values(), ({ name }) => name);
    const topic = this.#pick(['absent', ...existing]);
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
      { name: 'fetch', version: 12, request: fetch, required: onTopic(READ) },
      { name: 'produce', version: 12, request: produce, required: onTopic(WRITE, 'absent') },
      { name: 'describeConfigs', request: { resources }, required: onTopic(DESCRIBE_CONFIGS, 'absent') },
      {
        name: 'metadata',
        request: { topics: [{ name: topic }], allowAutoTopicCreation: false },
        required: onTopic(DESCRIBE),
      },
      {
        name: 'metadata',
        request: { topics: [{ name: `new-${own}`, topicId: ZERO_UUID }], allowAutoTopicCreation: true },
      },
      { name: 'describeGroups', request: { groups: ['any'], includeAuthorizedOperations: false }, required: group },
      {
        name: 'incrementalAlterConfigs',
        request: { resources: changed, validateOnly: false },
        required: { ...group, operation: ALTER_CONFIGS, name: `a-${own}` },
      },
    ];
  }

  /** Whether the history has every metadata record that any node has loaded. */
  get #isFollowed(): boolean {
    const { members, monitor } = this.#world;
    return members.every(({ running }) => (running?.node.loader.image.endOffset ?? 0) <= monitor.image.endOffset);
  }

  #connection(brokerId: number, method: string): KafkaConnection {
    const address = this.#world.addresses[this.#world.brokerIds.indexOf(brokerId as never)]!;
    const key = `${address} ${method}`;
    if (!this.#connections.get(key)?.isOpen)
      this.#connections.set(key, new KafkaConnection(this.#ports, address, method));
    return this.#connections.get(key)!;
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[this.#ports.random.integer(items.length)]!;
  }
}
