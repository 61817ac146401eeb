import type { DescribedTopic, Format, KeyFormat, Search } from '@moldau/operations/shapes';
import { useLayoutEffect, useState } from 'preact/hooks';
import { moment, zone } from '../../format.ts';
import { recall, remember } from '../../memory.ts';
import { Choice, Field, type Option, useForm } from '../../parts/field.tsx';
import { Problem } from '../../parts/problem.tsx';
import { route, setQuery } from '../../route.ts';
import { session } from '../../session.ts';
import { tryParse, typedNumber, typedTime } from '../../typed.ts';

const starts: readonly Option[] = ['newest', 'beginning', 'end', 'offset', 'time'];
const formats: readonly Option[] = [
  'auto',
  ['json', 'JSON'],
  'text',
  'hex',
  ['msgpack', 'MessagePack'],
  ['avro', 'Avro'],
  ['protobuf', 'Protobuf'],
];

const keyFormats: readonly Option[] = ['text', 'int32', 'int64', 'hex'];

type Form = ReturnType<typeof formOf>;

/** Reads the search from the URL. A schema is too long for a URL, so the browser stores it per topic. */
export function searchOf(topic: string): Search {
  const { start, partition, key, keyAs, keySchema, where, as, schema, message } = formOf(topic);
  const follow = route.value.query.has('live');
  return {
    from: follow ? 'end' : (route.value.query.get('from') ?? start),
    ...(partition && { partition: /^\d+$/.test(partition) ? Number(partition) : (partition as 'all') }),
    ...(key && { key }),
    ...(keyAs !== 'text' && { keyAs: keyAs as KeyFormat }),
    ...(keyAs === 'avro' && keySchema && { keySchema }),
    ...(where && { where }),
    ...(as !== 'auto' && { as: as as Format }),
    ...(needsSchema(as) && schema && { schema }),
    ...(as === 'protobuf' && message && { message }),
    logicalTypes: true,
    ...(follow && { follow }),
  };
}

export function SearchForm({ topic, onSearch }: { topic: DescribedTopic; onSearch: (isSame: boolean) => void }) {
  const inAddress = formOf(topic.name);
  const { form, setForm, bound: typed } = useForm(inAddress);
  const [fault, setFault] = useState<{ what: string }>();
  useLayoutEffect(() => setForm(inAddress), [JSON.stringify(inAddress)]);
  const apply = (next: Form) => {
    const before = JSON.stringify(searchOf(topic.name));
    const { fault } = tryParse(() => putInAddress(topic.name, next));
    setFault(fault);
    if (fault === undefined) onSearch(before === JSON.stringify(searchOf(topic.name)));
  };
  const chosen = (name: keyof Form) => ({
    value: form[name],
    onChange: (text: string) => {
      const next = { ...form, [name]: text, ...(name === 'start' && { at: '' }) };
      setForm(next);
      const lacksPlace = ['offset', 'time'].includes(next.start) && next.at === '';
      if (!lacksPlace && !lacksSchema(next)) apply(next);
    },
  });
  const withSchema: Option = ['avro', session.value?.schemaRegistry ? 'Avro or registry' : 'Avro'];
  const atLabel = `offset, or time in ${zone()}`;
  const typeAt = (at: string) => setForm({ ...form, at, start: startFor(at) });
  const submit = (event: Event) => {
    event.preventDefault();
    apply(form);
  };
  return (
    <form onSubmit={submit} aria-label="Search">
      <div class="toolbar">
        <Choice label="from" options={starts} {...chosen('start')} />
        <Field label={atLabel} size={21} value={form.at} onChange={typeAt} placeholder="14:03" isMono />
        <Choice label="partition" options={partitionsOf(topic, form)} {...chosen('partition')} />
        <Field label="key" size={14} isMono {...typed('key')} />
        <Choice label="key format" options={[...keyFormats, withSchema]} {...chosen('keyAs')} />
        <Field label="where" placeholder="value.status >= 500" isWide isMono {...typed('where')} />
        <Choice label="as" options={formats} {...chosen('as')} />
        <button type="submit" class="primary">
          Search
        </button>
      </div>
      {form.keyAs === 'avro' && (
        <div class="toolbar">
          <Field label={schemaLabel('key schema')} lines={3} isMono {...typed('keySchema')} />
        </div>
      )}
      {needsSchema(form.as) && (
        <div class="toolbar">
          <Field label={schemaLabel('schema')} lines={5} isMono {...typed('schema')} />
          {form.as === 'protobuf' && <Field label="message" placeholder="the first" isMono {...typed('message')} />}
        </div>
      )}
      <Problem error={fault} />
    </form>
  );
}

function schemaLabel(name: string): string {
  return session.value?.schemaRegistry ? `${name}, unless the registry has it` : name;
}

function lacksSchema({ as, schema, keyAs, keySchema }: Form): boolean {
  return !session.value?.schemaRegistry && ((needsSchema(as) && !schema) || (keyAs === 'avro' && !keySchema));
}

/** Infers from the typed text whether it is an offset or a time. */
function startFor(at: string): string {
  return at === '' ? 'newest' : /^[\d,]+$/.test(at) ? 'offset' : 'time';
}

function partitionsOf({ partitions }: DescribedTopic, { key, keyAs, partition }: Form): Option[] {
  const numbers = partitions.map((row) => String(row.partition));
  const hasOnePartition = key !== '' && keyAs !== 'avro';
  const all: Option[] = hasOnePartition || partition === 'all' ? [['all', 'all partitions']] : [];
  return [['', hasOnePartition ? 'by key' : 'all'], ...all, ...numbers];
}

function formOf(topic: string) {
  const given = (name: string) => route.value.query.get(name) ?? '';
  const [, start = 'newest', at = ''] = /^(\w+):?(.*)$/.exec(given('from')) ?? [];
  const ms = start === 'time' ? Date.parse(at) : Number.NaN;
  const isExact = ms >= 0 && new Date(ms).toISOString().slice(0, 16) === at.slice(0, 16) && at.endsWith('Z');
  return {
    start,
    at: isExact ? moment(ms, ms % 1000 !== 0) : at,
    partition: given('partition'),
    key: given('key'),
    keyAs: given('keyAs') || 'text',
    keySchema: schemas.get(`key ${topic}`) ?? recall(`schema key ${topic}`) ?? '',
    where: given('where'),
    as: given('as') || 'auto',
    message: given('message'),
    schema: schemas.get(`${given('as')} ${topic}`) ?? recall(`schema ${given('as')} ${topic}`) ?? '',
  };
}

/** Keeps the typed schemas in memory too, for browsers that have localStorage disabled. */
const schemas = new Map<string, string>();

function keepSchema(name: string, schema: string): void {
  schemas.set(name, schema);
  remember(`schema ${name}`, schema || undefined);
}

/** Throws an Error if the form is invalid. */
function putInAddress(topic: string, form: Form): void {
  const { start, at, partition, key, keyAs, keySchema, where, as, message, schema } = form;
  const place = start === 'offset' ? `:${typedNumber(at, 'offset')}` : start === 'time' ? `:${typedTime(at)}` : '';
  if (needsSchema(as)) keepSchema(`${as} ${topic}`, schema);
  if (keyAs === 'avro') keepSchema(`key ${topic}`, keySchema);
  setQuery({
    from: start === 'newest' ? undefined : start + place,
    ...{ partition, key, where, as: as === 'auto' ? undefined : as, message: as === 'protobuf' ? message : undefined },
    keyAs: keyAs === 'text' ? undefined : keyAs,
    ...(start !== 'newest' && start !== 'end' && { live: undefined }),
  });
}

function needsSchema(as: string): boolean {
  return as === 'avro' || as === 'protobuf';
}
