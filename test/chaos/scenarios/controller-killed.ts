import { until } from '../../kit/until.ts';
import type { Scenario } from '../scenario.ts';

const TOPICS = 100;
const AT_ONCE = 5;

/** The active controller dies while topics are made: none may be lost, and none made twice. */
export const controllerKilled: Scenario = {
  name: 'controller-killed',
  async run(stage) {
    const cluster = stage.cluster();
    await cluster.up();
    const client = await cluster.client();
    const made = new Set<string>();
    let longestGapMs = 0;
    let last = performance.now();
    let next = 0;
    const create = async () => {
      while (next < TOPICS) {
        const name = `web-${next++}`;
        await client.admin.createTopic({ name });
        made.add(name);
        longestGapMs = Math.max(longestGapMs, performance.now() - last);
        last = performance.now();
      }
    };
    const { leaderId } = await client.admin.describeQuorum();
    const creations = Promise.all(Array.from({ length: AT_ONCE }, create));
    creations.catch(() => {}); // looked at below
    await until('a third of the topics are made', () => made.size >= TOPICS / 3);
    await cluster.kill(leaderId);
    await creations;

    const { topics } = await client.admin.metadata();
    const lost = made.difference(new Set(topics.map(({ name }) => name)));
    if (lost.size > 0 || topics.length !== TOPICS) throw new Error(`${topics.length} topics, without ${[...lost]}`);
    await cluster.start(leaderId);
    return `${TOPICS} topics, longest gap ${Math.round(longestGapMs)} ms`;
  },
};
