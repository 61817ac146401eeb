import type { BrokerList } from '../../src/shapes/index.ts';
import { visible } from '../format.ts';
import { may } from '../session.ts';
import { shellLine, type Word } from '../shell-line.ts';
import { useAsked } from '../use-asked.ts';
import { Copy } from './copy.tsx';

/** Where the command looks for a cluster unless it is told. */
const USUAL = /^(?:127\.0\.0\.1|localhost):9092$/;

/** A line for a shell, to be copied. */
export function Command({ text }: { text: string }) {
  return (
    <div class="command">
      <code>{visible(text)}</code>
      <Copy text={text} />
    </div>
  );
}

/** The `moldau` command with these words, aimed at this cluster; and so is one that stands `before` it. */
export function MoldauCommand({ words, before = '' }: { words: readonly Word[]; before?: string | undefined }) {
  const brokers = useAsked<BrokerList>(may('describe') && 'brokers').value?.brokers ?? [];
  const addresses = brokers
    .filter(({ state }) => state === 'active')
    .map(({ host, port }) => `${host.includes(':') ? `[${host}]` : host}:${port}`);
  const isUsual = addresses.length === 0 || addresses.some((address) => USUAL.test(address));
  const aim = isUsual ? '' : ` ${shellLine(['--bootstrap', addresses[0]])}`;
  const first = before.startsWith('moldau ') ? before.replace(' --json ', () => ` --json${aim} `) : before;
  return <Command text={first + shellLine(['moldau', ...words]) + aim} />;
}
