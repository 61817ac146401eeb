// `moldau/testing` as it is packed. The cluster itself is in `cluster.cjs` beside it.
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { join } from 'node:path';
import { setImmediate } from 'node:timers';
import type * as Testing from '../../packages/testing/src/index.ts';
import { STOPPED_CHANNEL } from '../../packages/testing/src/stopped-channel.ts';
import { compiledModule } from './compiled-module.ts';

const cluster = compiledModule<typeof Testing>(join(import.meta.dirname, 'cluster.cjs'));

export const { startCluster } = cluster.exports;

// By then V8 has compiled what a test needs. The end of the process is too late: test runners kill their workers.
const { keep } = cluster;
if (keep !== undefined)
  subscribe(STOPPED_CHANNEL, function stopped() {
    unsubscribe(STOPPED_CHANNEL, stopped);
    setImmediate(keep);
  });
