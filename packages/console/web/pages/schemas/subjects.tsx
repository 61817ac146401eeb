import type { SubjectList, SubjectRow } from '@moldau/operations/shapes';
import { count, visible } from '../../format.ts';
import { useFind } from '../../parts/find-field.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { href, type PageProps } from '../../route.ts';
import { useApi } from '../../use-query.ts';
import { SubjectPage, TopicLink } from './subject.tsx';

export function Subjects({ route: { path } }: PageProps) {
  return path[1] === undefined ? <SubjectTable /> : <SubjectPage key={path[1]} name={path[1]} />;
}

function SubjectTable() {
  const result = useApi<SubjectList>('subjects');
  const { filter, field } = useFind<SubjectRow>('find a subject', ({ subject }) => subject);
  const none = (
    <>
      No subjects yet. A producer with a schema registers one, and so does <code>moldau schemas push</code>
    </>
  );
  return (
    <>
      <Heading title="Schemas">
        {result.value && <span class="quiet">{count(result.value.subjects.length)}</span>}
      </Heading>
      <div class="toolbar">{field}</div>
      <Loaded result={result} what="the subjects">
        {({ subjects, external }) => (
          <>
            {external && <p class="quiet">The registry is external, so the console does not change it.</p>}
            <Table
              label="Subjects"
              rows={subjects}
              keyOf={({ subject }) => subject}
              order="subject"
              columns={columns}
              filter={filter}
              empty={subjects.length === 0 ? none : 'No subject has this name.'}
            />
          </>
        )}
      </Loaded>
    </>
  );
}

const columns: readonly Column<SubjectRow>[] = [
  {
    name: 'subject',
    cell: ({ subject }) => <a href={href(['schemas', subject])}>{visible(subject)}</a>,
    sort: ({ subject }) => subject,
  },
  { name: 'topic', cell: (row) => <TopicLink {...row} />, is: 'rest' },
];
