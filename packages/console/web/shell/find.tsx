import type { BrokerList, GroupList, TopicList } from '@moldau/operations/shapes';
import { useState } from 'preact/hooks';
import { count, visible } from '../format.ts';
import { Dialog } from '../parts/dialog.tsx';
import { Field } from '../parts/field.tsx';
import { Awaited, Problem } from '../parts/problem.tsx';
import { href } from '../route.ts';
import { may, mayListGroups } from '../session.ts';
import { useAsked } from '../use-asked.ts';
import { openPlaces } from './places.ts';

const SHOWN_MAX = 12;

type Found = readonly [name: string, kind: string, ...path: string[]];

/** Anything by its name. Enter opens the first, the arrows choose another. */
export function Find({ onClose }: { onClose: () => void }) {
  const [text, setText] = useState('');
  const topics = useAsked<TopicList>('topics');
  const groups = useAsked<GroupList>(mayListGroups() && 'groups');
  const brokers = useAsked<BrokerList>(may('describe') && 'brokers');
  const found = matching(text, [
    ...openPlaces().map(({ name, path }): Found => [name, 'page', path]),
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
        {found.length > SHOWN_MAX && <p class="quiet">{count(found.length - SHOWN_MAX)} more. Type on.</p>}
        {found.length === 0 && (isWaiting ? <Awaited what="the names" /> : <p class="quiet">Nothing has this name.</p>)}
        <Problem error={topics.error ?? groups.error} />
      </form>
    </Dialog>
  );
}

/** The very name first, then those that begin so. */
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
