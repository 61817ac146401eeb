import type { BrokerList, GroupList, TopicList } from '@moldau/operations/shapes';
import { useState } from 'preact/hooks';
import { count, visible } from '../format.ts';
import { Dialog } from '../parts/dialog.tsx';
import { Field } from '../parts/field.tsx';
import { Loading, Problem } from '../parts/problem.tsx';
import { href } from '../route.ts';
import { may, mayListGroups } from '../session.ts';
import { useApi } from '../use-query.ts';
import { openSections } from './sections.ts';

const SHOWN_MAX = 12;

type Found = readonly [name: string, kind: string, ...path: string[]];

/** Finds a topic, group, broker or page by name. Enter opens the first result, and the arrow keys select another. */
export function Find({ onClose }: { onClose: () => void }) {
  const [text, setText] = useState('');
  const topics = useApi<TopicList>('topics');
  const groups = useApi<GroupList>(mayListGroups() && 'groups');
  const brokers = useApi<BrokerList>(may('describe') && 'brokers');
  const found = matching(text, [
    ...openSections().map(({ name, path }): Found => [name, 'page', path]),
    ...(topics.value?.topics ?? []).map(({ name }): Found => [name, 'topic', 'topics', name]),
    ...(groups.value?.groups ?? []).map(({ group }): Found => [group, 'group', 'groups', group]),
    ...(brokers.value?.brokers ?? []).map(({ id }): Found => [`broker ${id}`, 'broker', 'brokers', String(id)]),
  ]);
  const isWaiting = (mayListGroups() ? [topics, groups] : [topics]).some(({ value, error }) => !(value ?? error));
  const openFirst = (event: Event) => {
    event.preventDefault();
    (event.currentTarget as HTMLElement).querySelector('a')?.click();
  };
  return (
    <Dialog title="Find" onClose={onClose}>
      <form onSubmit={openFirst} onKeyDown={moveFocus}>
        <Field label="name of a topic, group, broker or page" value={text} onChange={setText} />
        <ul class="found">
          {found.slice(0, SHOWN_MAX).map(([name, kind, ...path]) => (
            <li key={href(path)}>
              <a href={href(path)} onClick={onClose}>
                <span>{visible(name)}</span> <span class="quiet">{kind}</span>
              </a>
            </li>
          ))}
        </ul>
        {found.length > SHOWN_MAX && (
          <p class="quiet">{count(found.length - SHOWN_MAX)} more. Keep typing to narrow them down.</p>
        )}
        {found.length === 0 && (isWaiting ? <Loading what="the names" /> : <p class="quiet">No matches.</p>)}
        <Problem error={topics.error ?? groups.error} />
      </form>
    </Dialog>
  );
}

/** Ranks exact matches first, then prefix matches, then the rest. */
function matching(text: string, all: readonly Found[]): Found[] {
  const wanted = text.trim().toLowerCase();
  const ranks: Found[][] = [[], [], []];
  for (const found of all) {
    const name = found[0].toLowerCase();
    if (name.includes(wanted)) ranks[name === wanted ? 0 : name.startsWith(wanted) ? 1 : 2]!.push(found);
  }
  return ranks.flat();
}

function moveFocus(event: KeyboardEvent): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step === undefined) return;
  event.preventDefault();
  const stops = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>('input, a')];
  stops[stops.indexOf(event.target as HTMLElement) + step]?.focus();
}
