// Runs one PostgreSQL source at a time. Its parent sends a Capture to start one, and 'stop' to end it.
import { connect } from '@moldau/client';
import { postgresSource, runSource } from '@moldau/connectors';
import type { Capture } from './contenders.ts';

const log = ({ err }: { err?: unknown }, message: string) => console.error(message, String(err ?? ''));
const client = await connect({ bootstrap: process.argv[2]!, logger: { debug() {}, info() {}, warn: log, error: log } });
let running: AbortController;

process.once('disconnect', () => process.exit());
process.on('message', async (message: Capture | 'stop') => {
  if (message === 'stop') return running.abort();
  running = new AbortController();
  const { name, url, changes, events } = message;
  const tables = { 'public.orders': changes };
  const source = postgresSource({ connection: url, tables, outbox: [events], outboxTable: 'public.outbox' });
  await runSource(client, name, source, { signal: running.signal });
});
