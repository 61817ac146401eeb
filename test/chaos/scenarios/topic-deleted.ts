import { existsSync, readdirSync } from 'node:fs';
import { Ledger } from '../../kit/load/ledger.ts';
import { NumberedLoad } from '../../kit/load/numbered-load.ts';
import { verify } from '../../kit/load/verify.ts';
import { until } from '../../kit/until.ts';
import type { Scenario } from '../scenario.ts';

const PARTITIONS = 3;
const VALUE_BYTES = 10_000;
const TOPIC_BYTES = 100_000_000;
const DELAY_MS = 1000;

/** A large topic is deleted under load. A new topic with the same name must start empty. */
export const topicDeleted: Scenario = {
  name: 'topic-deleted',
  async run(context) {
    const cluster = context.cluster({ options: ['--set', `log.segment.delete.delay.ms=${DELAY_MS}`] });
    await cluster.up();
    const client = await cluster.connect();
    const deleted = await client.admin.createTopic({ name: 'web', partitions: PARTITIONS });
    const load = new NumberedLoad(client, new Ledger('web', PARTITIONS, VALUE_BYTES));
    await until('the topic is large', () => load.acknowledged * VALUE_BYTES >= TOPIC_BYTES);
    await client.admin.deleteTopics(['web']);
    const deletedAt = performance.now();
    await until('the producer gets an error', () => load.failures.size > 0);
    await load.abandon();
    const errors = [...load.failures.keys()].filter((error) => error !== 'REQUEST_TIMED_OUT'); // caused by `abandon`
    if (String(errors) !== 'UNKNOWN_TOPIC_OR_PARTITION') throw new Error(`unexpected errors: ${errors}`);
    await until('its directories are gone', () =>
      cluster.brokers.every(({ dir }) => !existsSync(dir) || !readdirSync(dir).some((name) => name.startsWith('web-'))),
    );
    const goneMs = Math.round(performance.now() - deletedAt);

    const { id } = await client.admin.createTopic({ name: 'web', partitions: PARTITIONS });
    if (id === deleted.id) throw new Error('the new topic has the id of the old one');
    const ledger = new Ledger('web', PARTITIONS);
    await new NumberedLoad(client, ledger, { count: 1000 }).done();
    await verify(client, ledger);
    const starts = await client.admin.listOffsets([{ topic: 'web', partition: 0, at: 'beginning' }]);
    if (starts[0]!.offset !== 0) throw new Error(`the new topic begins at offset ${starts[0]!.offset}`);
    return `directories gone after ${goneMs} ms, with a delay of ${DELAY_MS}`;
  },
};
