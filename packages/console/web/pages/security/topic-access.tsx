import type { AclList, AclRow, Explanation, RoleList, TopicRow } from '@moldau/operations/shapes';
import { callApi } from '../../api.ts';
import { count, visible } from '../../format.ts';
import { Dialog } from '../../parts/dialog.tsx';
import { useFind } from '../../parts/find-field.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { State } from '../../parts/state.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { address, hrefWith, route, setQuery } from '../../route.ts';
import { may, session } from '../../session.ts';
import { useLive } from '../../use-live.ts';
import { useApi, useQuery } from '../../use-query.ts';
import { reasonWords } from './access-check.tsx';
import { RuleTable } from './rule-table.tsx';

/** The number of principals whose permissions are shown. Each takes two requests. */
const PRINCIPALS_MAX = 50;
/** In a query, the wildcard represents every principal that no ACL names. */
const WILDCARD = 'User:*';

interface Decisions {
  readonly principal: string;
  readonly read: Explanation;
  readonly write: Explanation;
}

export function TopicAccess() {
  const topics = useLive('topics');
  const { authorizer } = session.value!;
  const rules = useApi<AclList>(authorizer && 'acls').value?.acls;
  const { filter, field } = useFind<TopicRow>('find a topic', ({ name }) => name);
  const open = route.value.query.get('open');
  const named = ({ name }: TopicRow) => {
    const principals = new Set(rules?.filter((rule) => covers(rule, name)).map(({ principal }) => principal));
    return !authorizer
      ? 'everyone'
      : rules && (visible([...principals].sort().join(', ')) || <span class="quiet">none</span>);
  };
  const columns: Column<TopicRow>[] = [
    {
      name: 'topic',
      cell: ({ name }) => <a href={hrefWith({ open: name })}>{visible(name)}</a>,
      sort: ({ name }) => name,
    },
    { name: authorizer ? 'principals in its ACLs' : 'open to', cell: (row) => <span>{named(row)}</span>, is: 'rest' },
  ];
  return (
    <>
      <div class="toolbar">{field}</div>
      <Loaded result={topics} what="the topics">
        {(rows) => (
          <Table
            label="Topics"
            rows={rows}
            keyOf={({ name }) => name}
            order="topic"
            filter={filter}
            columns={columns}
            empty="There is no such topic."
          />
        )}
      </Loaded>
      {open !== null && (
        <Dialog title={`Permissions on ${open}`} isPanel onClose={() => setQuery({ open: undefined })}>
          {authorizer ? <Permissions topic={open} /> : <p>Every client may read and write this topic.</p>}
        </Dialog>
      )}
    </>
  );
}

function covers({ resourceType, resourceName, pattern }: AclRow, topic: string): boolean {
  if (resourceType !== 'topic') return false;
  return pattern === 'prefixed' ? topic.startsWith(resourceName) : resourceName === topic || resourceName === '*';
}

/** Every decision comes from the authorizer, so that deny ACLs, roles and defaults are not reimplemented here. */
function Permissions({ topic }: { topic: string }) {
  const result = useQuery(topic, async (signal) => {
    const get = <T,>(path: string) => callApi<T>('GET', path, undefined, signal);
    const [{ acls }, { roles }] = await Promise.all([
      get<AclList>(address(['acls'], { topic })),
      may('describeConfigs') ? get<RoleList>('roles') : { roles: [] },
    ]);
    const membersOf = (principal: string) => roles.find(({ role }) => `Role:${role}` === principal)?.members ?? [];
    const all = acls.flatMap(({ principal }) => [
      principal,
      ...membersOf(principal).map((name) => (name.startsWith('User:') ? name : `User:${name}`)),
    ]);
    const principals = [...new Set(all)].filter((each) => each !== WILDCARD).sort();
    const decisions = [...principals.slice(0, PRINCIPALS_MAX), WILDCARD].map(async (principal): Promise<Decisions> => {
      const explain = (operation: string) =>
        get<Explanation>(address(['acls', 'explain'], { principal, operation, topic }));
      return { principal, read: await explain('read'), write: await explain('write') };
    });
    return { acls, decisions: await Promise.all(decisions), more: principals.length - PRINCIPALS_MAX };
  });
  const decisionColumn = (name: 'read' | 'write'): Column<Decisions> => ({
    name: `may ${name}`,
    cell: (row) => (
      <span title={reasonWords(row[name])}>{row[name].allowed ? <State is="good">yes</State> : 'no'}</span>
    ),
  });
  const columns: Column<Decisions>[] = [
    { name: 'principal', cell: ({ principal }) => (principal === WILDCARD ? 'everyone else' : visible(principal)) },
    decisionColumn('read'),
    decisionColumn('write'),
    { name: 'reason for read', cell: ({ read }) => reasonWords(read), is: 'wraps quiet' },
  ];
  return (
    <Loaded result={result} what="the permissions">
      {({ acls, decisions, more }) => (
        <>
          <Table label="Permissions" rows={decisions} keyOf={({ principal }) => principal} columns={columns} />
          <p class="quiet">
            {more > 0 && `${count(more)} more principals are in the ACLs below. `}
            {acls.some(({ host }) => host !== '*') &&
              'Some ACLs apply to one host only: use Check access for a specific host. '}
            Super users may do everything.
          </p>
          <h3>ACLs that cover the topic</h3>
          <RuleTable rules={acls} empty="No ACLs." />
        </>
      )}
    </Loaded>
  );
}
