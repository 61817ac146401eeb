import { VirtualTime } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { silentLogger } from './silent-ports.ts';
import { StoppedParts } from './stopped-parts.ts';

function setUp() {
  const clock = new VirtualTime({ now: 0 });
  const lines: string[] = [];
  const gauges = new Map<unknown, () => number>();
  const log = (message: string) => void lines.push(message);
  const parts = new StoppedParts({
    clock,
    timers: clock,
    logger: { ...silentLogger, warn: log, info: log },
    metrics: {
      gauge(_name, read, labels) {
        gauges.set(labels!.part, read);
        return () => {};
      },
    },
  });
  return { clock, lines, gauges, parts };
}

test('names a part from its first error until it works again, and logs both once', () => {
  const { clock, lines, gauges, parts } = setUp();
  expect(gauges.get('log writer')!()).toBe(0);
  const status = parts.track('log cleaner', 'orders-0');
  status.resumed();
  status.stopped(new Error('EMFILE'));
  clock.advance(500);
  status.stopped({ code: 'EIO', message: 'EIO' });
  expect(parts.list()).toEqual([{ part: 'log cleaner', subject: 'orders-0', reason: 'EIO', stoppedForMs: 500 }]);
  expect(gauges.get('log cleaner')!()).toBe(1);
  status.resumed();
  expect(parts.list()).toEqual([]);
  expect(gauges.get('log cleaner')!()).toBe(0);
  expect(lines).toEqual(['a part of this node has stopped', 'a part of this node works again']);
});

test('backs off further if a part fails right after each restart, and starts over once it has been stable', () => {
  const { clock, parts } = setUp();
  const status = parts.track('group coordinator');
  const delayOfRestart = () => {
    const start = clock.now();
    let delayMs = 0;
    status.restartLater('failed', () => {
      delayMs = clock.now() - start;
      status.resumed();
    });
    clock.advance(10_000);
    return delayMs;
  };
  expect(Array.from({ length: 9 }, delayOfRestart)).toEqual([100, 200, 400, 800, 1600, 3200, 6400, 10_000, 10_000]);
  clock.advance(30_000);
  expect(delayOfRestart()).toBe(100);
});

test('restarts nothing after the node has stopped', () => {
  const { clock, parts } = setUp();
  parts.track('retention').restartLater('failed', () => {});
  parts.close();
  parts.track('scrubber').restartLater('canceled', () => {});
  expect(clock.pending).toBe(0);
  expect(parts.list()).toEqual([]);
});
