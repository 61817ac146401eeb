import type { AclList, AclRow, Explanation, RoleList, TopicRow } from '@moldau/operations/shapes';
import { ask } from '../../api.ts';
import { count, visible } from '../../format.ts';
import { Dialog } from '../../parts/dialog.tsx';
import { useFind } from '../../parts/find-field.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { State } from '../../parts/state.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { address, hrefWith, route, setQuery } from '../../route.ts';
import { may, session } from '../../session.ts';
import { useAnswer, useAsked } from '../../use-asked.ts';
import { useLive } from '../../use-live.ts';
import { reasonWords } from './question.tsx';
import { RuleTable } from './rule-table.tsx';

/** Each costs two questions. */
const PRINCIPALS_MAX = 50;
/** Asked about, it stands for whom no rule names. */
const ANYBODY = 'User:*';

interface Verdicts {
  readonly principal: string;
  readonly read: Explanation;
  readonly write: Explanation;
}

export function TopicAccess() {
  const topics = useLive('topics');
  const { authorizer } = session.value!;
  const rules = useAsked<AclList>(authorizer && 'acls').value?.acls;
  const { filter, field } = useFind<TopicRow>('who may use the topic', ({ name }) => name);
  const open = route.value.query.get('open');
  const named = ({ name }: TopicRow) => {
    const principals = new Set(rules?.filter((rule) => covers(rule, name)).map(({ principal }) => principal));
    return !authorizer
      ? 'everybody'
      : rules && (visible([...principals].sort().join(', ')) || <span class="quiet">nobody</span>);
  };
  const columns: Column<TopicRow>[] = [
    {
      name: 'topic',
      cell: ({ name }) => <a href={hrefWith({ open: name })}>{visible(name)}</a>,
      sort: ({ name }) => name,
    },
    { name: authorizer ? 'its rules name' : 'open to', cell: (row) => <span>{named(row)}</span>, is: 'rest' },
  ];
  return (
    <>
      <div class="toolbar">{field}</div>
      <Loaded asked={topics} what="the topics">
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
        <Dialog title={`Who may use ${open}`} isPanel onClose={() => setQuery({ open: undefined })}>
          {authorizer ? <WhoMay topic={open} /> : <p>Everybody who reaches the cluster may read and write it.</p>}
        </Dialog>
      )}
    </>
  );
}

function covers({ resourceType, resourceName, pattern }: AclRow, topic: string): boolean {
  if (resourceType !== 'topic') return false;
  return pattern === 'prefixed' ? topic.startsWith(resourceName) : resourceName === topic || resourceName === '*';
}

/** The authoriser gives each verdict: denials, roles and defaults are not worked out here a second time. */
function WhoMay({ topic }: { topic: string }) {
  const asked = useAnswer(topic, async (signal) => {
    const get = <T,>(path: string) => ask<T>('GET', path, undefined, signal);
    const [{ acls }, { roles }] = await Promise.all([
      get<AclList>(address(['acls'], { topic })),
      may('describeConfigs') ? get<RoleList>('roles') : { roles: [] },
    ]);
    const membersOf = (principal: string) => roles.find(({ role }) => `Role:${role}` === principal)?.members ?? [];
    const all = acls.flatMap(({ principal }) => [
      principal,
      ...membersOf(principal).map((name) => (name.startsWith('User:') ? name : `User:${name}`)),
    ]);
    const principals = [...new Set(all)].filter((each) => each !== ANYBODY).sort();
    const verdicts = [...principals.slice(0, PRINCIPALS_MAX), ANYBODY].map(async (principal): Promise<Verdicts> => {
      const explain = (operation: string) =>
        get<Explanation>(address(['acls', 'explain'], { principal, operation, topic }));
      return { principal, read: await explain('read'), write: await explain('write') };
    });
    return { acls, verdicts: await Promise.all(verdicts), more: principals.length - PRINCIPALS_MAX };
  });
  const verdict = (name: 'read' | 'write'): Column<Verdicts> => ({
    name: `may ${name}`,
    cell: (row) => (
      <span title={reasonWords(row[name])}>{row[name].allowed ? <State is="good">yes</State> : 'no'}</span>
    ),
  });
  const columns: Column<Verdicts>[] = [
    { name: 'principal', cell: ({ principal }) => (principal === ANYBODY ? 'anybody else' : visible(principal)) },
    verdict('read'),
    verdict('write'),
    { name: 'what decides on reading', cell: ({ read }) => reasonWords(read), is: 'wraps quiet' },
  ];
  return (
    <Loaded asked={asked} what="the verdicts">
      {({ acls, verdicts, more }) => (
        <>
          <Table label="Who may" rows={verdicts} keyOf={({ principal }) => principal} columns={columns} />
          <p class="quiet">
            {more > 0 && `${count(more)} more principals are in the rules below. `}
            {acls.some(({ host }) => host !== '*') && 'Some rules hold for one host only: Ask tells for each host. '}
            Super users may do everything.
          </p>
          <h3>Rules that cover it</h3>
          <RuleTable rules={acls} empty="There is none." />
        </>
      )}
    </Loaded>
  );
}
