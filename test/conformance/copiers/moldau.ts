// A transactional copier on Moldau's SDK; see copier.ts.
import { connect } from '@moldau/client';
import { sdkSecurity } from '../secured.ts';

const [bootstrap, name, source, target] = process.argv.slice(2) as [string, string, string, string];
const client = await connect({ bootstrap, ...sdkSecurity() });
const producer = client.producer({ transactionalId: name, transactionTimeoutMs: 30_000 });
const consumer = client.consumer({
  group: name,
  topics: [source],
  from: 'beginning',
  isolationLevel: 'read_committed',
  maxPollRecords: 50,
});
for (;;)
  try {
    for await (const records of consumer.batches())
      await producer.transaction((tx) => {
        for (const { partition, key, value } of records) tx.send({ topic: target, partition, key, value });
        tx.commit(consumer, records);
        if (Math.random() < 0.1) throw new Error('intentional abort');
      });
  } catch (error) {
    process.stderr.write(`retrying after: ${error}\n`);
  }
