import { SeededRandom } from '@moldau/simulator';
import type { NodeProcess } from '../kit/clusters/node-process.ts';
import { KafkaConversation } from '../kit/protocol/kafka-conversation.ts';
import { mutate } from '../kit/protocol/mutations.ts';
import { Attacker, type Tally } from './attacker.ts';
import { type KnownTopic, type ServedApi, ValidRequests } from './valid-requests.ts';

const CONNECTIONS = 64;
/** The number of frames that are derived from one set of valid requests. */
const ROUND = 10_000;
const TICK_MS = 5;
const names = ['known-0', 'known-1', 'known-2'];

/** Sends `frames` frames, most of them malformed, over several connections. It stops early if the node exits. */
export async function bombard(
  node: NodeProcess,
  { frames, seed }: { readonly frames: number; readonly seed: string },
): Promise<Tally> {
  const random = new SeededRandom(seed);
  const tally: Tally = { frames: 0, bytes: 0, responded: 0, closed: 0, abandoned: 0 };
  while (tally.frames < frames && node.isRunning) {
    const { topics, served } = await prepare(node.port);
    const requests = new ValidRequests(random, topics);
    const valid = Array.from({ length: 10 }, () => requests.ofEach(served)).flat();
    const end = Math.min(tally.frames + ROUND, frames);
    const oneOf = () => valid[random.integer(valid.length)]!;
    const next = () => (tally.frames < end && node.isRunning ? mutate(random, oneOf(), oneOf()) : undefined);
    await attack(node.port, next, tally);
  }
  return tally;
}

async function attack(port: number, next: ConstructorParameters<typeof Attacker>[1], tally: Tally): Promise<void> {
  const attackers: Attacker[] = [];
  const all = Array.from(
    { length: CONNECTIONS },
    () => new Promise<void>((done) => attackers.push(new Attacker(port, next, tally, done))),
  );
  const ticks = setInterval(() => {
    for (const attacker of attackers) attacker.tick(performance.now());
  }, TICK_MS);
  await Promise.all(all);
  clearInterval(ticks);
}

/**
 * Creates the known topics, because a mutated request may have deleted one. If `wide` is set, the first topic is an
 * additional one with that many partitions.
 */
export async function prepare(port: number, { wide = 0 } = {}): Promise<{ topics: KnownTopic[]; served: ServedApi[] }> {
  const conversation = await KafkaConversation.open(port);
  const sizes = [...(wide > 0 ? [['known-wide', wide] as const] : []), ...names.map((name) => [name, 2] as const)];
  const wanted = sizes.map(([name, numPartitions]) => ({
    name,
    numPartitions,
    replicationFactor: 1,
    assignments: [],
    configs: [],
  }));
  await conversation.request('createTopics', { topics: wanted });
  const request = { topics: wanted.map(({ name }) => ({ name })), allowAutoTopicCreation: false };
  const { topics } = await conversation.request('metadata', request);
  const { apiKeys } = await conversation.request('apiVersions', {
    clientSoftwareName: 'fuzz',
    clientSoftwareVersion: '1',
  });
  conversation.close();
  return { topics: topics.map(({ name, topicId }) => ({ name: name!, topicId })), served: [...apiKeys] };
}
