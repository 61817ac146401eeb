import { until } from '../../kit/until.ts';
import type { Scenario } from '../scenario.ts';

const TOPICS = 100;
const AT_ONCE = 5;

/** The active controller is killed while topics are created. None may be lost or created twice. */
export const controllerKilled: Scenario = {
  name: 'controller-killed',
  async run(context) {
    const cluster = context.cluster();
    await cluster.up();
    const client = await cluster.connect();
    const created = new Set<string>();
    let longestGapMs = 0;
    let last = performance.now();
    let next = 0;
    const create = async () => {
      while (next < TOPICS) {
        const name = `web-${next++}`;
        await client.admin.createTopic({ name });
        created.add(name);
        longestGapMs = Math.max(longestGapMs, performance.now() - last);
        last = performance.now();
      }
    };
    const { leaderId } = await client.admin.describeQuorum();
    const creations = Promise.all(Array.from({ length: AT_ONCE }, create));
    creations.catch(() => {}); // awaited below
    await until('a third of the topics are created', () => created.size >= TOPICS / 3);
    await cluster.kill(leaderId);
    await creations;

    const { topics } = await client.admin.metadata();
    const lost = created.difference(new Set(topics.map(({ name }) => name)));
    if (lost.size > 0 || topics.length !== TOPICS) throw new Error(`${topics.length} topics; missing: ${[...lost]}`);
    await cluster.start(leaderId);
    return `${TOPICS} topics, longest gap ${Math.round(longestGapMs)} ms`;
  },
};
