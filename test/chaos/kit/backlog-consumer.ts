// A consumer with default options that works through a topic: `PROGRAM BOOTSTRAP TOPIC RECORDS SLOW_MS`. Its handler is slow
// at first. It prints its peak memory as JSON, and fails if a record is missing or repeated.
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@moldau/client';
import { collectGarbage } from '@moldau/core/collect-garbage';

const HANDLER_MS = 10;
const SAMPLE_EVERY_MS = 2000;

const [bootstrap, topic, records, slowMs] = process.argv.slice(2) as [string, string, string, string];
await using client = await connect({ bootstrap });
const consumer = client.consumer({ group: topic, topics: [topic], from: 'beginning' });
const peak = { slow: 0, fast: 0 };
const fastAt = performance.now() + Number(slowMs);
let isSlow = true;
const sampler = setInterval(() => {
  collectGarbage();
  collectGarbage(); // The first collection frees buffers in the background.
  const phase = isSlow ? 'slow' : 'fast';
  peak[phase] = Math.max(peak[phase], process.memoryUsage().arrayBuffers);
  isSlow = performance.now() < fastAt;
}, SAMPLE_EVERY_MS);
const done = new AbortController();
const next: number[] = [];
let handled = 0;
await consumer.run({
  signal: done.signal,
  handle({ partition, offset }) {
    if (offset !== (next[partition] ?? 0))
      throw new Error(`offset ${offset} of partition ${partition} is out of order`);
    next[partition] = offset + 1;
    if (++handled === Number(records)) done.abort();
    return isSlow ? sleep(HANDLER_MS) : undefined;
  },
});
clearInterval(sampler);
console.log(JSON.stringify({ ...peak, resident: process.resourceUsage().maxRSS * 1024 }));
