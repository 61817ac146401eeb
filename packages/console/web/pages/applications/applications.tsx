import type { ApplicationRow } from '@moldau/operations/shapes';
import { count } from '../../format.ts';
import { useFind } from '../../parts/find-field.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { type Column, numberColumn, Table, textColumn } from '../../parts/table.tsx';
import type { PageProps } from '../../route.ts';
import { ApplicationPage, stateColumn, timeColumn } from './application.tsx';
import { ApplicationLink, useApplications } from './status.tsx';

/** A longer table renders only some of its rows, which must then have one height. */
const WRAPPED_ROWS_MAX = 20;

const columnsFor = (rows: number): Column<ApplicationRow>[] => [
  { name: 'application', cell: ({ name }) => <ApplicationLink name={name} />, sort: ({ name }) => name },
  stateColumn,
  textColumn('cause', ({ cause }) => cause, rows > WRAPPED_ROWS_MAX ? 'rest' : 'wraps'),
  textColumn('kind', ({ kind }) => kind),
  numberColumn('lag', ({ lag }) => lag),
  numberColumn('members', ({ members }) => members),
  timeColumn('last report', ({ reportedAt }) => reportedAt),
];

export function Applications({ route: { path } }: PageProps) {
  return path[1] === undefined ? <ApplicationTable /> : <ApplicationPage key={path[1]} name={path[1]} tab={path[2]} />;
}

function ApplicationTable() {
  const result = useApplications();
  const { filter, field } = useFind<ApplicationRow>('find an application', ({ name }) => name);
  const none = 'No applications yet. A topology, a scheduler, a source or a sink appears here once it has run.';
  return (
    <>
      <Heading title="Applications">
        {result.value && <span class="quiet">{count(result.value.applications.length)}</span>}
      </Heading>
      <div class="toolbar">{field}</div>
      <Loaded result={result} what="the applications">
        {({ applications }) => (
          <Table
            label="Applications"
            rows={applications}
            keyOf={({ name }) => name}
            order="state"
            columns={columnsFor(applications.length)}
            filter={filter}
            empty={applications.length === 0 ? none : 'No application has this name.'}
          />
        )}
      </Loaded>
    </>
  );
}
