// A user's program, which knows only its bootstrap servers. It writes an invoice for each order exactly once.
import { connect } from '@moldau/client';

const client = await connect({ bootstrap: process.argv[2] });
process.once('SIGTERM', () => void client.close());
console.log(client.protocol);
await client.consumer({ group: 'billing', topics: ['orders'], from: 'beginning' }).run({
  transactionalId: 'billing',
  handle({ key, value }, { tx }) {
    tx.send({ topic: 'invoices', key, value });
    console.log(String(value));
  },
});
