import type { BrokerList } from '@moldau/operations/shapes';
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

/** A `moldau` command that the API has worded, aimed at this cluster. `moldau node` asks no broker. */
export function AimedCommand({ text }: { text: string }) {
  const aim = useAim();
  return <Command text={text.startsWith('moldau node ') ? text : text + aim} />;
}

/** The `moldau` command with these words, aimed at this cluster; and so is one that stands `before` it. */
export function MoldauCommand({ words, before = '' }: { words: readonly Word[]; before?: string | undefined }) {
  const aim = useAim();
  const first = before.startsWith('moldau ') ? before.replace(' --json ', () => ` --json${aim} `) : before;
  return <Command text={first + shellLine(['moldau', ...words]) + aim} />;
}

/** The option that leads a command here, with a space before it; or nothing. */
function useAim(): string {
  const brokers = useAsked<BrokerList>(may('describe') && 'brokers').value?.brokers ?? [];
  const addresses = brokers
    .filter(({ state }) => state === 'active')
    .map(({ host, port }) => `${host.includes(':') ? `[${host}]` : host}:${port}`);
  const isUsual = addresses.length === 0 || addresses.some((address) => USUAL.test(address));
  return isUsual ? '' : ` ${shellLine(['--bootstrap', addresses[0]])}`;
}
