// Regression: the active controller fails repeatedly while clients create, grow and delete topics. Requests in flight
// failed immediately with REQUEST_TIMED_OUT, although their timeout was 15 s.
import { Errors, type Ports, runAfter } from '@moldau/core';
import { call, type Method, methods, type Sendable } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { SeededRandom } from '../kernel/seeded-random.ts';
import { ClusterWorld } from './cluster-world.ts';

const USERS = 4;
const TIMEOUT_MS = 15_000;
const PAUSE_MS = 50;
const DOWN_MS = 4_000;

type Controller = ClusterWorld['machines'][number];
type Response = { readonly topics: readonly { readonly error: number; readonly message: string }[] };

test.each<[string, (controller: Controller) => void]>([
  ['is killed', (controller) => controller.crash('process')],
  ['loses its power', (controller) => controller.crash('power')],
  ['is paused', (controller) => controller.pause(DOWN_MS)],
])('no topic operation fails while the controller %s three times', async (_, end) => {
  const options = { nodes: 5, voters: 3, separateRoles: true, settings: {} };
  const world = new ClusterWorld(new SeededRandom(1), options);
  world.startAll();
  await world.scheduler.runUntil(3_000);
  const failures: string[] = [];
  let changes = 0;
  world.addClient().start((ports) => {
    for (let user = 0; user < USERS; user++)
      useTopics(ports, world.addresses[user % 2]!, `topic-${user}`, (what, { topics }) => {
        changes++;
        if (topics[0]?.error !== Errors.NONE) failures.push(`${what}: ${topics[0]?.error} ${topics[0]?.message}`);
      });
  });
  for (let round = 1; round <= 3; round++) {
    await world.scheduler.runUntil(6_000 * round);
    const controller = world.leader('quorum')!;
    const before = changes;
    end(controller);
    await world.scheduler.runUntil(6_000 * round + DOWN_MS);
    expect(changes).toBeGreaterThan(before + USERS);
    world.start(controller);
  }
  await world.scheduler.runUntil(24_000);
  expect(failures).toEqual([]);
});

/** Repeatedly creates a topic, adds a partition and deletes the topic. */
function useTopics(ports: Ports, broker: string, name: string, done: (what: string, response: Response) => void): void {
  const { clock, timers, transport } = ports;
  const send = <Request>(method: Method<Request, Response>, request: Sendable<Request>, next: () => void) => {
    const options = { timeoutMs: TIMEOUT_MS + 5_000, clock, timers };
    call(transport, broker, method, request, options, (error, response) => {
      done(`${method.path} of ${name}`, response ?? { topics: [{ error: -1, message: JSON.stringify(error) }] });
      runAfter(ports, PAUSE_MS, next);
    });
  };
  const { CreateTopics, CreatePartitions, DeleteTopics } = methods.Admin;
  const topic = { name, partitions: 1, replicationFactor: 2, configs: new Map(), assignment: [] };
  const common = { timeoutMs: TIMEOUT_MS };
  const create = () => send(CreateTopics, { ...common, topics: [topic], validateOnly: false }, grow);
  const grow = () => send(CreatePartitions, { ...common, topic: name, partitions: 2, assignment: [] }, remove);
  const remove = () => send(DeleteTopics, { ...common, topics: [name] }, create);
  create();
}
