import type { GroupRow } from '@moldau/operations/shapes';
import { count } from '../../format.ts';
import { useFind } from '../../parts/find-field.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { Silent } from '../../parts/silent.tsx';
import type { PageProps } from '../../route.ts';
import { useLive } from '../../use-live.ts';
import { GroupPage } from './group.tsx';
import { GroupTable } from './group-table.tsx';

export function Groups({ route: { path } }: PageProps) {
  return path[1] === undefined ? <GroupList /> : <GroupPage key={path[1]} name={path[1]} />;
}

function GroupList() {
  const groups = useLive('groups');
  const { filter, field } = useFind<GroupRow>('find a group', ({ group }) => group);
  const none = (
    <>
      No groups yet. The first consumer creates one: <code>moldau consume web --group shop</code>
    </>
  );
  return (
    <>
      <Heading title="Groups">{groups.value && <span class="quiet">{count(groups.value.length)}</span>}</Heading>
      <div class="toolbar">{field}</div>
      <Silent nodes={groups.silent} things="groups" />
      <Loaded result={groups} what="the groups">
        {(rows) => (
          <GroupTable groups={rows} filter={filter} empty={rows.length === 0 ? none : 'No group has this name.'} />
        )}
      </Loaded>
    </>
  );
}
