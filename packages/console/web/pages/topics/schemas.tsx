import type { SubjectSchema, TopicSchemas } from '@moldau/operations/shapes';
import { callApi } from '../../api.ts';
import { visible } from '../../format.ts';
import { Facts } from '../../parts/facts.tsx';
import { Choice } from '../../parts/field.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { address, href, route, setQuery } from '../../route.ts';
import { useQuery } from '../../use-query.ts';
import { indented } from '../records/record-text.ts';

export function Schemas({ topic }: { topic: string }) {
  const { query } = route.value;
  const path = address(['topics', topic, 'schemas'], { key: query.get('key'), value: query.get('value') });
  const result = useQuery(path, (signal) => callApi<TopicSchemas>('GET', path, undefined, signal), { keeps: true });
  return (
    <Loaded result={result} what="the schemas">
      {(schemas) =>
        (['key', 'value'] as const).map((part) => (
          <section key={part} aria-label={`${part} schema`}>
            <h2>{visible(`${topic}-${part}`)}</h2>
            {schemas[part] ? (
              <Version part={part} shown={schemas[part]} />
            ) : (
              <p class="quiet">The registry has no such subject.</p>
            )}
          </section>
        ))
      }
    </Loaded>
  );
}

function Version({ part, shown }: { part: keyof TopicSchemas; shown: SubjectSchema }) {
  const { versions, version, id, schemaType, schema, references } = shown;
  const options = versions.map(String).reverse();
  const used = references.map((each) => `${each.subject} version ${each.version}`).join(', ');
  return (
    <>
      <div class="toolbar">
        <Choice label="version" options={options} value={String(version)} onChange={(to) => setQuery({ [part]: to })} />
        <a href={href(['schemas', shown.subject], { version })}>Differences and compatibility</a>
      </div>
      <Facts facts={[['id', id], ['type', visible(schemaType)], used !== '' && ['references', visible(used)]]} />
      <pre>{visible(schemaType === 'PROTOBUF' ? schema : indented(schema), true)}</pre>
    </>
  );
}
