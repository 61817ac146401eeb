import type { BrokerList } from '@moldau/operations/shapes';
import { visible } from '../format.ts';
import { may } from '../session.ts';
import { shellLine, type Word } from '../shell-line.ts';
import { useApi } from '../use-query.ts';
import { Copy } from './copy.tsx';

/** The CLI's default bootstrap address. */
const USUAL = /^(?:127\.0\.0\.1|localhost):9092$/;
/** A line must not break at the hyphens of a flag. */
const FLAG = /(?<= )(--[a-z-]{1,32})/;

/** A shell command with a copy button. */
export function Command({ text }: { text: string }) {
  const parts = visible(text).split(FLAG);
  return (
    <div class="command">
      <code>{parts.map((part, index) => (index % 2 === 0 ? part : <span key={index}>{part}</span>))}</code>
      <Copy text={text} />
    </div>
  );
}

/** A `moldau` command from the API, with this cluster's bootstrap option. `moldau node` needs none. */
export function AimedCommand({ text }: { text: string }) {
  const aim = useAim();
  return <Command text={text.startsWith('moldau node ') ? text : `${text} ${shellLine(aim)}`.trimEnd()} />;
}

/**
 * Shows a `moldau` command with this cluster's `--bootstrap` option. The `before` property is shell text to put in
 * front of it, such as the start of a pipeline. If that is a `moldau … --json` command, it gets the option too.
 */
export function MoldauCommand({ words, before = '' }: { words: readonly Word[]; before?: string | undefined }) {
  const aim = useAim();
  const first = before.startsWith('moldau ')
    ? before.replace(' --json ', () => ` ${shellLine(['--json', aim])} `)
    : before;
  return <Command text={first + shellLine(['moldau', ...words, aim])} />;
}

/** Returns `--bootstrap ADDRESS`, or no words if the CLI's default reaches this cluster. */
function useAim(): readonly Word[] {
  const brokers = useApi<BrokerList>(may('describe') && 'brokers').value?.brokers ?? [];
  const addresses = brokers
    .filter(({ state }) => state === 'active')
    .map(({ host, port }) => `${host.includes(':') ? `[${host}]` : host}:${port}`);
  const isUsual = addresses.length === 0 || addresses.some((address) => USUAL.test(address));
  return isUsual ? [] : ['--bootstrap', addresses[0]];
}
