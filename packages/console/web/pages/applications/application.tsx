import type {
  ApplicationState,
  ApplicationTask,
  ApplicationTopic,
  DescribedApplication,
} from '@moldau/operations/shapes';
import { bytes, count, counted, recently, UNKNOWN, visible } from '../../format.ts';
import { Facts } from '../../parts/facts.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Loaded, sentence } from '../../parts/problem.tsx';
import { type Column, numberColumn, Table, textColumn } from '../../parts/table.tsx';
import { type Tab, Tabs } from '../../parts/tabs.tsx';
import { href } from '../../route.ts';
import { Jobs } from './jobs.tsx';
import { StateLabel, tones, useApplication } from './status.tsx';
import { StepGraph } from './step-graph.tsx';

interface Props {
  readonly application: DescribedApplication;
}

const ROLES: Readonly<Record<ApplicationTopic['role'], string>> = {
  input: 'input',
  output: 'output',
  'dead-letters': 'dead letters',
  late: 'late records',
  internal: 'internal',
};

export const stateColumn: Column<{ readonly state: ApplicationState }> = {
  name: 'state',
  cell: ({ state }) => <StateLabel state={state} />,
  sort: ({ state }) => Object.keys(tones).indexOf(state),
};

export function timeColumn<Row>(name: string, of: (row: Row) => number | null): Column<Row> {
  return { name, cell: (row) => <span>{timeOf(of(row))}</span>, sort: of, is: 'number' };
}

function timeOf(ms: number | null): string {
  return ms === null ? UNKNOWN : recently(ms);
}

export function ApplicationPage({ name, tab = '' }: { name: string; tab: string | undefined }) {
  const result = useApplication(name);
  const tabOf = (title: string, path: string): Tab => ({
    name: title,
    href: href(['applications', name, ...(path ? [path] : [])]),
    isOpen: tab === path,
  });
  const tabs = [tabOf('Status', ''), ...(result.value?.kind === 'scheduler' ? [tabOf('Jobs', 'jobs')] : [])];
  return (
    <>
      <Heading title={name}>
        {result.value && <StateLabel state={result.value.state} />}
        {tabs.length > 1 && <Tabs label="Application sections" tabs={tabs} />}
      </Heading>
      <Loaded result={result} what="the application">
        {(application) => (tab === 'jobs' ? <Jobs application={application} /> : <Status application={application} />)}
      </Loaded>
    </>
  );
}

function Status({ application }: Props) {
  const { name, kind, cause, members, lag, reportedAt, counts, jobs, steps } = application;
  return (
    <>
      {cause !== null && <p>{sentence(cause)}</p>}
      <Facts
        facts={[
          ['kind', kind],
          [
            'group',
            <a key="group" href={href(['groups', name])}>
              {visible(name)}
            </a>,
          ],
          ['members', count(members)],
          kind !== 'source' && ['lag', count(lag)],
          kind === 'scheduler' && ['waiting jobs', count(jobs?.count)],
          kind === 'scheduler' && ['next job', timeOf(jobs?.firstTimer ?? null)],
          ['processed', count(counts?.processed)],
          kind === 'topology' && ['late records', count(counts?.late)],
          ['dead letters', count(counts?.deadLetters)],
          ['last report', timeOf(reportedAt)],
        ]}
      />
      <div class="application">
        <div>
          <Errors application={application} />
          <Tasks application={application} />
          <Topics application={application} />
        </div>
        {kind === 'topology' && steps.length > 0 && <StepGraph steps={steps} />}
      </div>
    </>
  );
}

/** The present causes of tasks come first, and then the errors that have ended a process. */
function Errors({ application: { tasks, errors } }: Props) {
  const troubled = tasks.filter(({ cause }) => cause !== null);
  const entries = [
    ...Map.groupBy(troubled, ({ cause }) => cause!)
      .entries()
      .map(([text, its]) => ({
        key: its[0]!.task,
        title: `${its.length === 1 ? `Task ${its[0]!.task} is` : `${counted(its.length, 'task')} are`} ${its[0]!.state}`,
        text,
      })),
    ...errors.map(({ at, member, code, message }) => ({
      key: `${at} ${member}`,
      title: `A process failed at ${recently(at)} with ${code}`,
      text: message ?? 'The application reports only the codes of its errors.',
    })),
  ];
  if (entries.length === 0) return null;
  return (
    <section aria-label="Errors">
      <h2>Errors</h2>
      {entries.map(({ key, title, text }) => (
        <details key={key}>
          <summary>{visible(title)}</summary>
          <pre>{visible(text, true)}</pre>
        </details>
      ))}
    </section>
  );
}

function Tasks({ application: { name, kind, tasks, hasReports } }: Props) {
  const has = (field: keyof ApplicationTask) => tasks.some((task) => task[field] !== null);
  const columns: (Column<ApplicationTask> | false)[] = [
    { name: 'task', cell: ({ task }) => visible(task) },
    stateColumn,
    has('lag') && numberColumn('lag', ({ lag }) => lag),
    has('watermark') && timeColumn('watermark', ({ watermark }) => watermark),
    has('heldBy') && textColumn('held back by', ({ heldBy }) => heldBy),
    has('committedAt') && timeColumn(kind === 'sink' ? 'last write' : 'last commit', ({ committedAt }) => committedAt),
    has('retainedBytes') &&
      numberColumn('retained', (task) => task.retainedBytes, bytes, 'What the other system keeps for this source'),
    textColumn('member', ({ member }) => member, 'rest'),
  ];
  const none = hasReports
    ? 'No member has recently reported a task.'
    : `Tasks and errors come from the reports in ${name}.moldau-status. It has none, or you may not read it.`;
  return (
    <section class="bounded">
      <h2>Tasks</h2>
      <Table
        label="Tasks"
        rows={tasks}
        keyOf={({ member, task }) => `${member} ${task}`}
        order="state"
        columns={columns}
        empty={visible(none)}
      />
    </section>
  );
}

const topicColumns: readonly Column<ApplicationTopic>[] = [
  { name: 'role', cell: ({ role }) => ROLES[role], sort: ({ role }) => Object.keys(ROLES).indexOf(role) },
  {
    name: 'topic',
    cell: ({ topic }) => <a href={href(['topics', topic])}>{visible(topic)}</a>,
    sort: ({ topic }) => topic,
    is: 'rest',
  },
];

function Topics({ application: { topics } }: Props) {
  return (
    <section>
      <h2>Topics</h2>
      <Table
        label="Topics"
        rows={topics}
        keyOf={({ topic, role }) => `${role} ${topic}`}
        sortName="topics"
        order="role"
        columns={topicColumns}
        empty="Its topics are unknown."
      />
    </section>
  );
}
