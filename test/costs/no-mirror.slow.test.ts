// The nodes run in simulated time, because a mirror's slowest timer takes 30 s.
import type { Ports, Timer } from '@moldau/core';
import { expect, test } from 'vitest';
import { MoldauNode } from '../../packages/server/src/index.ts';
import { MIRROR, PLAIN, runScenario } from '../../packages/simulator/src/testing/mirror-scenario.ts';
import { intercept } from './inside/intercept.ts';
import { watchTimers } from './inside/watch-timers.ts';

const MIRROR_CODE = /\/packages\/(?:mirror|kafka-client)\/src\//;
const IDLE_MS = 35_000;

/** Counts the timers that the code of mirrors sets, and the connections of the nodes to other clusters. */
class MirrorResources {
  readonly #timers = { ever: 0, pending: new Set<Timer>() };
  readonly #sockets = new Set<object>();
  #dials = 0;

  get ever() {
    return { timers: this.#timers.ever, sockets: this.#dials };
  }

  get now() {
    return { timers: this.#timers.pending.size, sockets: this.#sockets.size };
  }

  watch(ports: Ports): Ports {
    const dial: Ports['dial'] = (address, tls) => {
      const stream = ports.dial(address, tls);
      for (const name of ['end', 'destroy'])
        intercept(stream, name, (call) => {
          this.#sockets.delete(stream);
          return call();
        });
      this.#sockets.add(stream);
      this.#dials++;
      return stream;
    };
    return { ...ports, timers: watchTimers(ports.timers, MIRROR_CODE, this.#timers), dial };
  }
}

test('a cluster has no timer and no socket for mirrors before its first one, and after its last', () => {
  const resources = new MirrorResources();
  intercept(MoldauNode, 'start', (call, args) => {
    args[1] = resources.watch(args[1]);
    return call();
  });
  return runScenario('ids', async (s) => {
    await s.admin.createTopic({ name: 'own' });
    await s.sleep(IDLE_MS);
    expect(resources.ever).toEqual({ timers: 0, sockets: 0 });

    s.write(s.createSource(PLAIN), ['a']);
    await s.createMirror();
    await s.caughtUp(PLAIN);
    await s.sleep(IDLE_MS);
    expect(Math.min(resources.now.timers, resources.now.sockets)).toBeGreaterThan(0);

    await s.admin.promoteMirror(MIRROR);
    await s.admin.deleteMirror(MIRROR);
    await s.sleep(1000);
    expect(resources.now).toEqual({ timers: 0, sockets: 0 });
    const before = resources.ever;
    await s.sleep(IDLE_MS);
    expect(resources.ever).toEqual(before);
  });
});
