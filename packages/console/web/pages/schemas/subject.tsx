import type { DescribedSubject, SubjectRow, SubjectSchema } from '@moldau/operations/shapes';
import { useMemo } from 'preact/hooks';
import { callApi, named } from '../../api.ts';
import { counted, UNKNOWN, visible } from '../../format.ts';
import { Facts } from '../../parts/facts.tsx';
import { Choice, type Option } from '../../parts/field.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Opener } from '../../parts/opener.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { address, href, route, setQuery } from '../../route.ts';
import { useApi, useQuery } from '../../use-query.ts';
import { indented } from '../records/record-text.ts';
import { lineDifferences } from './line-differences.ts';
import { DeleteSubject, SetCompatibility } from './subject-changes.tsx';

export function SubjectPage({ name }: { name: string }) {
  const path = pathOf(name, route.value.query.get('version'));
  const result = useQuery(path, (signal) => callApi<DescribedSubject>('GET', path, undefined, signal), { keeps: true });
  const shown = result.value;
  const actions = shown && (
    <>
      {shown.allowed.includes('alterConfigs') && (
        <Opener label="Compatibility">{(close) => <SetCompatibility shown={shown} onClose={close} />}</Opener>
      )}
      {shown.allowed.includes('delete') && (
        <Opener label="Delete">{(close) => <DeleteSubject shown={shown} onClose={close} />}</Opener>
      )}
    </>
  );
  return (
    <>
      <Heading title={name} actions={actions} />
      <Loaded result={result} what="the subject">
        {(subject) => <Version shown={subject} />}
      </Loaded>
    </>
  );
}

export function TopicLink({ topic, hasTopic }: SubjectRow) {
  return hasTopic ? <a href={href(['topics', topic])}>{visible(topic)}</a> : <span class="quiet">none</span>;
}

function Version({ shown }: { shown: DescribedSubject }) {
  const { subject, versions, version, id, schemaType, compatibility, references } = shown;
  const others = versions.filter((each) => each !== version).reverse();
  const compared = others.find((each) => String(each) === route.value.query.get('compare'));
  const other = useApi<DescribedSubject>(compared !== undefined && pathOf(subject, compared));
  const level = compatibility && `${compatibility.level}${compatibility.inherited ? ', inherited' : ''}`;
  const links = references.map((each, index) => (
    <span key={each.name}>
      {index > 0 && ', '}
      <a href={href(['schemas', each.subject], { version: each.version })}>{visible(each.subject)}</a>
    </span>
  ));
  return (
    <>
      <Facts
        facts={[
          ['topic', <TopicLink key="topic" {...shown} />],
          ['compatibility', level ? visible(level) : UNKNOWN],
          ['type', visible(schemaType)],
          ['id', id],
          links.length > 0 && ['references', links],
        ]}
      />
      <div class="toolbar">
        <Choice
          label="version"
          options={versions.map(String).reverse()}
          value={String(version)}
          onChange={(to) => setQuery({ version: to })}
        />
        {others.length > 0 && (
          <Choice
            label="compare with"
            options={[['', 'nothing'], ...others.map((each): Option => [String(each), `version ${each}`])]}
            value={String(compared ?? '')}
            onChange={(to) => setQuery({ compare: to })}
          />
        )}
      </div>
      {compared === undefined ? (
        <pre>{textOf(shown)}</pre>
      ) : (
        <Loaded result={other} what="the other version">
          {(its) =>
            compared < version ? <Differences from={its} to={shown} /> : <Differences from={shown} to={its} />
          }
        </Loaded>
      )}
    </>
  );
}

function Differences({ from, to }: Record<'from' | 'to', SubjectSchema>) {
  const lines = useMemo(() => lineDifferences(withReferences(from), withReferences(to)), [from, to]);
  const countOf = (kind: string) => counted(lines.filter(({ change }) => change === kind).length, 'line');
  return (
    <section aria-label="Differences">
      <p>
        From version {from.version} to {to.version}: {countOf('added')} added, {countOf('removed')} removed.
      </p>
      <pre class="differences">
        {lines.map(({ change, text }, index) => {
          const Line = change === 'added' ? 'ins' : change === 'removed' ? 'del' : 'span';
          return <Line key={index}>{`${text}\n`}</Line>;
        })}
      </pre>
    </section>
  );
}

function pathOf(subject: string, version: string | number | null): string {
  return `subjects/${named(subject)}${address([], { version })}`;
}

function textOf({ schemaType, schema }: SubjectSchema): string {
  return visible(schemaType === 'PROTOBUF' ? schema.replaceAll('\r\n', '\n').trimEnd() : indented(schema), true);
}

/** Two versions may differ only in the versions that they reference. */
function withReferences(shown: SubjectSchema): string {
  const lines = shown.references.map(({ name, subject, version }) => `${name}: ${subject} version ${version}`);
  return [textOf(shown), ...lines.map((line) => visible(`// reference ${line}`))].join('\n');
}
