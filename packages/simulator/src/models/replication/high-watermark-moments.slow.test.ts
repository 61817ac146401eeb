import { Worker } from 'node:worker_threads';
import { expect, test } from 'vitest';
import type { Edit } from '../../mutants/mutant.ts';
import { highWatermarkMoments, type Moment } from './high-watermark-moments.ts';

const partition = 'replication/src/partition.ts';

/** For each trigger, a mutant that omits that update of the high watermark. */
const mutants: Readonly<Record<Moment, Edit>> = {
  'becoming leader': {
    file: partition,
    from: 'this.#isrChanged();\n    this.#expandIsr(now);',
    to: "if (previous.kind === 'leader') this.#isrChanged();\n    this.#expandIsr(now);",
  },
  'change of the ISR': {
    file: partition,
    from: 'this.#isrChanged();\n    this.#expandIsr(now);',
    to: "if (previous.kind !== 'leader') this.#isrChanged();\n    this.#expandIsr(now);",
  },
  'local flush': {
    file: partition,
    from: 'this.#parked.written(this.log.writtenOffset);\n    else this.#updateHighWatermark();',
    to: 'this.#parked.written(this.log.writtenOffset);',
  },
  'follower fetch': {
    file: partition,
    from: 'this.#updateHighWatermark();\n    this.#expandIsr(now);',
    to: 'this.#expandIsr(now);',
  },
  'fetch response': {
    file: 'replication/src/follower/copy-leader.ts',
    from: 'partition.leaderCommitted(response.highWatermark);',
    to: '',
  },
};

const moments = {
  'becoming leader': '2 applies metadata',
  'change of the ISR': '1 applies metadata',
  'local flush': '1 has written',
  'follower fetch': '2 fetches from its leader',
  'fetch response': '2 fetches from its leader',
};

test('the high watermark rises as soon as it can', () => {
  expect(highWatermarkMoments()).toEqual(moments);
});

test.each(Object.entries(mutants))('%s is a separate trigger', async (moment, workerData) => {
  const worker = new Worker(new URL('../io/moments-worker.ts', import.meta.url), { workerData });
  const found = await new Promise<object>((resolve, reject) => worker.once('message', resolve).once('error', reject));
  const others = Object.fromEntries(Object.entries(moments).filter(([name]) => name !== moment));
  expect(found).toMatchObject(others);
  expect(found).not.toEqual(moments);
});
