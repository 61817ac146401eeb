import { Errors, type TopicId } from '@moldau/core';
import { type ApiName, apis } from '@moldau/kafka-protocol';
import type { Resources } from '../../../packages/broker/src/testing/authorization-requests.ts';
import { Peer } from '../../kit/protocol/peer.ts';
import { until } from '../../kit/until.ts';
import { createGroup } from '../group-fixtures.ts';
import type { Fixture } from '../scenario.ts';
import { createTransaction } from '../transaction-fixtures.ts';
import { entries, HIDDEN_TOPIC } from './users.ts';

export const ROOT = 'root';
export const PASSWORD = 'differential';

/** The name of the topic, the group and the transactional id that exist. */
const PRESENT = 'present';
const DISPOSABLE = 'present-doomed';
const NO_SUCH_ID = 'AAAAAAAAAAAAAAAAAAAB_w' as TopicId;

/** One of the two brokers, with a connection for each user. */
export class Side {
  readonly #name: string;
  readonly #address: string;
  readonly #peers = new Map<string, Peer>();
  #present!: Resources;
  #disposableId: TopicId | undefined;
  #classicGroup: string | undefined;

  constructor(name: string, address: string) {
    this.#name = name;
    this.#address = address;
  }

  async as(user: string): Promise<Peer> {
    const known = this.#peers.get(user);
    if (known !== undefined) return known;
    const peer = new Peer(this.#name, this.#address);
    await peer.request('saslHandshake', { mechanism: 'PLAIN' });
    const { errorCode } = await peer.request('saslAuthenticate', { authBytes: Buffer.from(`\0${user}\0${PASSWORD}`) });
    if (errorCode !== Errors.NONE) throw new Error(`${this.#name} failed to authenticate ${user}: error ${errorCode}`);
    this.#peers.set(user, peer);
    return peer;
  }

  /** Creates the ACLs and the resources. Resolves to the newest version of each API, by API key. */
  async prepare(): Promise<Map<number, number>> {
    const root = await until(`${this.#name} authenticates a user`, () => this.as(ROOT));
    const creations = entries.map((entry) => ({ ...entry, resourcePatternType: entry.patternType }));
    await until(`${this.#name} accepts ACLs`, async () => {
      const { results } = await root.request('createAcls', { creations });
      return results.every(({ errorCode }) => errorCode === Errors.NONE);
    });
    await this.#create(HIDDEN_TOPIC);
    const topicId = await this.#create(PRESENT);
    for (const keyType of [0, 1])
      await until(`${this.#name} has coordinators`, async () => {
        const { coordinators } = await root.request('findCoordinator', { keyType, coordinatorKeys: [PRESENT] });
        return coordinators[0]!.errorCode === Errors.NONE;
      });
    this.#present = { topic: PRESENT, topicId, group: PRESENT, transactionalId: PRESENT };
    await until(`${this.#name} has a group`, () => createGroup(root, 'consumer', PRESENT, this.#fixture));
    await createTransaction(root, 'open', PRESENT, this.#fixture);
    const { apiKeys } = await root.request('apiVersions', {}, 2);
    return new Map(apiKeys.map(({ apiKey, maxVersion }) => [apiKey, Math.min(maxVersion, newest(apiKey))]));
  }

  /** Returns existing resources for a request of this API. */
  async present(name: ApiName): Promise<Resources> {
    if (name === 'describeGroups') {
      this.#classicGroup ??= (
        await createGroup(await this.as(ROOT), 'classic', 'present-classic', this.#fixture)
      ).groupId;
      return { ...this.#present, group: this.#classicGroup };
    }
    if (name !== 'deleteTopics') return this.#present;
    this.#disposableId ??= await this.#create(DISPOSABLE);
    return { ...this.#present, topic: DISPOSABLE, topicId: this.#disposableId };
  }

  /** Call this after a user has deleted the topic that `present` returned. It waits until the topic is gone. */
  async deleted(): Promise<void> {
    const root = await this.as(ROOT);
    await until(`${this.#name} has deleted ${DISPOSABLE}`, async () => (await root.topicId(DISPOSABLE)) === undefined);
    this.#disposableId = undefined;
  }

  close(): void {
    for (const peer of this.#peers.values()) peer.close();
  }

  get #fixture(): Fixture {
    return this.#present as unknown as Fixture;
  }

  async #create(name: string): Promise<TopicId> {
    const root = await this.as(ROOT);
    const numPartitions = name === PRESENT ? 3 : 1;
    await root.request('createTopics', {
      topics: [{ name, numPartitions, replicationFactor: 1, assignments: [], configs: [] }],
    });
    return await until(`${this.#name} knows ${name}`, () => root.topicId(name));
  }
}

/**
 * Returns resource names that no earlier request has used, because some requests create the resources that they name.
 */
export function absent(number: number): Resources {
  const name = `preceded-by-${number}`;
  return { topic: name, topicId: NO_SUCH_ID, group: name, transactionalId: name };
}

function newest(apiKey: number): number {
  return Object.values(apis).find(({ key }) => key === apiKey)?.versions.max ?? -1;
}
