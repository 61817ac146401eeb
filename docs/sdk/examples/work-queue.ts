// A work queue: each job is done by one worker. Start this program as often as you like, on as many machines as you like,
// and stop or kill any of them: the others take over. Jobs of one customer are done in order, others at the same time.
//
//   node docs/sdk/examples/work-queue.ts 127.0.0.1:9092
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@moldau/client';

const client = await connect({ bootstrap: process.argv[2] ?? '127.0.0.1:9092' });

// Workers share the partitions, so there can be as many workers as partitions. Topics that are there stay as they are.
await client.admin.createTopics([
  { name: 'jobs', partitions: 12 },
  { name: 'failed-jobs', partitions: 1 },
]);

const worker = client.consumer({ group: 'workers', topics: ['jobs'], from: 'beginning' });

// Finishes the jobs at hand, tells the group how far it came, and leaves.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => client.close());

await worker.run({
  concurrency: 16,
  by: 'key', // the customer
  retries: 3,
  deadLetterTopic: 'failed-jobs', // the job with its error in the headers; the queue goes on
  handle: async ({ key, value }) => {
    const job = JSON.parse(String(value));
    await sleep(job.takesMs); // your work; a job may come twice after a crash, so let the second time do no harm
    console.log(`${key}: ${job.task} done`);
  },
});
