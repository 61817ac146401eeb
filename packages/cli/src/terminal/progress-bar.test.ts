import { expect, test, vi } from 'vitest';
import { ProgressBar } from './progress-bar.ts';

function barOn(terminal: { isTTY?: boolean; columns?: number }) {
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  const written: string[] = [];
  const bar = new ProgressBar({ ...terminal, write: (text: unknown) => written.push(String(text)) > 0 });
  return { bar, written, clock };
}

test('a terminal gets one line that fits, and is erased at the end', () => {
  const { bar, written } = barOn({ isTTY: true, columns: 40 });
  bar.show(0.5, 'a\nlong text that would wrap');
  bar.end();
  expect(written).toEqual([`\r\x1b[K${'█'.repeat(12)}${'░'.repeat(12)}  50%  a\\x0alon`, '\r\x1b[K']);
});

test('a log gets a plain line every five seconds', () => {
  const { bar, written, clock } = barOn({});
  for (let second = 0; second <= 10; second++) {
    clock.mockReturnValue(second * 1000);
    bar.show(second / 10, 'copied');
  }
  bar.end();
  expect(written).toEqual([' 50%  copied\n', '100%  copied\n']);
});

test('a closing line follows only a bar that was shown', () => {
  const { bar, written, clock } = barOn({});
  bar.finish('quick');
  clock.mockReturnValue(5000);
  bar.show(0.5, 'copied');
  bar.finish('done');
  expect(written).toEqual([' 50%  copied\n', 'done\n']);
});
