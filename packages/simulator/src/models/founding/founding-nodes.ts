import { defaultConfiguration, getOrCreate, type NodeId, type Uuid } from '@moldau/core';
import { founding, type NodeOptions } from '@moldau/server';

/** How three founders know each other. */
export type FounderSettings = 'seeds' | 'all' | 'majority';

export const IDS = [1, 2, 3] as NodeId[];

type Identity = ReturnType<typeof founding.chooseIdentity>;
type Step = ReturnType<typeof founding.foundingStep>;
type View = Parameters<typeof founding.foundingStep>[0];
export type SeedState = View['seeds'][number]['state'];

/** One founder. Its metadata log is reduced to whether it has records, and its Raft replica to whether it leads. */
export interface Founder {
  readonly id: NodeId;
  readonly identity: Identity | undefined;
  readonly hasRecords: boolean;
  readonly phase: 'down' | 'searching' | 'following' | 'leading';
  /** While it searches: the latest response of each other node, in id order. */
  readonly responses: readonly SeedState[];
  /** While it searches: a member with records has responded. Afterwards: it has joined such a member. */
  readonly hasSeenCluster: boolean;
}

const keys = new WeakMap<Founder, string>();

/** Equal for two founders exactly if they behave alike. */
export function founderKey(node: Founder): string {
  const { id, identity, hasRecords, phase, responses, hasSeenCluster } = node;
  const key =
    keys.get(node) ??
    `${id}${identity?.quorumId?.at(-1) ?? 'e'}${identity?.voters?.length ?? ''}${+hasRecords}${phase[0]}${+hasSeenCluster}${responses.map(responseKey)}`;
  keys.set(node, key);
  return key;
}

export function responseKey(response: SeedState): string {
  if (typeof response === 'string') return response[0]!;
  const { quorumId, leaderId, hasSeenCluster, voters } = response;
  return `${quorumId.at(-1) ?? 'e'}${+(leaderId >= 0)}${+hasSeenCluster}${voters.length}`;
}

const addressOf = (id: number) => `node-${id}:9093`;

/** Connects the model to the production code that describes a node and decides its next step. */
export class FoundingNodes {
  readonly #options: readonly NodeOptions[];
  readonly #responses = new Map<string, SeedState>();
  readonly #steps = new Map<string, Step>();

  constructor(settings: FounderSettings) {
    this.#options = IDS.map((id) => nodeOptions(id, settings));
  }

  /** The state of a node that has just started. */
  started(node: Founder): Founder {
    const { identity, hasRecords } = node;
    if (hasRecords || identity?.firstVoters !== undefined) return { ...node, phase: 'following' };
    const { hasSeenCluster } = this.#empty(node.id, identity);
    return { ...node, phase: 'searching', responses: ['silent', 'silent'], hasSeenCluster };
  }

  response(node: Founder): SeedState {
    return getOrCreate(this.#responses, founderKey(node), () => this.#respond(node));
  }

  /** The step of a node that waits for as long as the rules require. */
  step(node: Founder): Step {
    return getOrCreate(this.#steps, founderKey(node), () => {
      const early = this.#step(node, false);
      return early.kind === 'wait' && early.hasMajority ? this.#step(node, true) : early;
    });
  }

  #respond(node: Founder): SeedState {
    if (node.phase === 'down') return 'silent';
    if (node.phase === 'searching') return this.#own(node);
    const member = founding.describeIdentity(node.identity!, {
      ...this.#optionsOf(node.id),
      mayFound: !node.hasSeenCluster,
    });
    return {
      ...member,
      leaderId: node.phase === 'leading' ? node.id : -1,
      logEndOffset: node.hasRecords ? 1 : 0,
      hasSeenCluster: member.hasSeenCluster || node.hasRecords,
    };
  }

  #step(node: Founder, hasWaited: boolean): Step {
    const list = founding.founderList(this.#optionsOf(node.id));
    const seeds = list.seeds.map((seed, index) => ({ ...seed, state: node.responses[index]! }));
    return founding.foundingStep({ ...list, own: this.#own(node), isClusterIdGiven: false, hasWaited, seeds });
  }

  /** `drawn` stands for the random ids of a new cluster. */
  identityAfter(node: Founder, step: Parameters<typeof founding.chooseIdentity>[0], drawn: number): Identity {
    const random = { uuid: () => String(drawn).padStart(22, 'A') as Uuid };
    return founding.chooseIdentity(step, this.#own(node), this.#optionsOf(node.id), random);
  }

  isAbandoned(node: Founder, others: readonly Founder[]): boolean {
    const seeds = others.flatMap((other) => {
      const state = this.response(other);
      return typeof state === 'object' ? { address: addressOf(other.id), kind: 'founder' as const, state } : [];
    });
    return founding.isAbandoned(node.identity!, seeds);
  }

  #own({ id, identity, hasSeenCluster }: Founder): View['own'] {
    return { ...this.#empty(id, identity), hasSeenCluster };
  }

  #empty(id: NodeId, previous: Identity | undefined): View['own'] {
    const random = { uuid: () => `directory-${id}` as Uuid };
    return founding.describeEmpty(this.#optionsOf(id), random, previous);
  }

  #optionsOf(id: NodeId): NodeOptions {
    return this.#options[id - 1]!;
  }
}

function nodeOptions(id: NodeId, settings: FounderSettings): NodeOptions {
  const quorum =
    settings === 'seeds'
      ? { 'controller.quorum.bootstrap.servers': IDS.map(addressOf) }
      : { 'controller.quorum.founding': settings };
  return {
    configuration: defaultConfiguration({ 'node.id': id, ...quorum }),
    clusterId: settings === 'seeds' ? undefined : ('moldau-founding-000000' as Uuid),
    directory: '/data',
    voters: settings === 'seeds' ? [] : IDS.map((voter) => ({ id: voter, address: addressOf(voter) })),
    endpoints: [{ name: 'PEER', host: `node-${id}`, port: 9093, securityProtocol: 'PLAINTEXT' }],
  };
}
