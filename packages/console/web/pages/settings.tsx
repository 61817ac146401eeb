import type { SettingRow, SettingsChange, Settings as SettingsShape } from '@moldau/operations/shapes';
import { useMemo, useState } from 'preact/hooks';
import { callApi, named } from '../api.ts';
import { bytes, duration, UNKNOWN, visible } from '../format.ts';
import { ChangeDialog } from '../parts/change.tsx';
import { useConsequences, Warnings } from '../parts/consequences.tsx';
import { Dialog } from '../parts/dialog.tsx';
import { Facts } from '../parts/facts.tsx';
import { Field, Tick } from '../parts/field.tsx';
import { useFind } from '../parts/find-field.tsx';
import { Loaded, sentence } from '../parts/problem.tsx';
import { CELL_CHARACTERS_MAX, type Column, Table, textColumn } from '../parts/table.tsx';
import { hrefWith, route, setQuery } from '../route.ts';
import { useApi, useDryRun } from '../use-query.ts';

interface Props {
  readonly kind: 'topic' | 'broker';
  readonly name: string;
  readonly mayChange: boolean;
}

const sources: Readonly<Record<string, string>> = {
  topic: 'this topic',
  broker: 'this broker',
  cluster: 'all brokers',
  static: "the node's file",
};

/** Orders sources from the most specific to the default. */
const nearness = (row: SettingRow) => ['topic', 'broker', 'cluster', 'static', 'default'].indexOf(row.source);

const columns: Column<SettingRow>[] = [
  {
    name: 'setting',
    cell: ({ name }) => <a href={hrefWith({ open: name })}>{visible(name)}</a>,
    sort: ({ name }) => name,
  },
  { name: 'value', cell: (row) => <Value row={row} /> },
  { name: 'comes from', cell: ({ source }) => sources[source] ?? <span class="quiet">{source}</span>, sort: nearness },
  textColumn('default', (row) => row.default, 'quiet'),
];

/** Values stay strings throughout, so that no 64-bit number is rounded. */
export function Settings(props: Props) {
  const result = useApi<SettingsShape>(`${pathOf(props)}?all=true&defaults=true`);
  const { filter, field } = useFind<SettingRow>('find a setting', ({ name }) => name);
  const rows = useMemo(
    () => result.value?.entries.toSorted((a, b) => nearness(a) - nearness(b) || (a.name < b.name ? -1 : 1)) ?? [],
    [result.value],
  );
  const open = rows.find(({ name }) => name === route.value.query.get('open'));
  const close = () => setQuery({ open: undefined });
  return (
    <Loaded result={result} what="the settings">
      {() => (
        <>
          <div class="toolbar">{field}</div>
          <Table
            label="Settings"
            rows={rows}
            keyOf={({ name }) => name}
            filter={filter}
            columns={columns}
            empty="No setting has this name."
          />
          {open !== undefined &&
            (props.mayChange && !open.readOnly ? (
              <Edit {...props} row={open} onClose={close} />
            ) : (
              <Dialog title={open.name} onClose={close}>
                <About row={open} />
                <pre>{open.sensitive ? '(hidden)' : visible(open.value, true) || UNKNOWN}</pre>
                {open.readOnly && <p>This setting is read from the node's configuration file at startup.</p>}
              </Dialog>
            ))}
        </>
      )}
    </Loaded>
  );
}

function Value({ row: { name, value, source, sensitive } }: { row: SettingRow }) {
  if (sensitive) return <span class="quiet">(hidden)</span>;
  const text = visible(value.slice(0, CELL_CHARACTERS_MAX)) || UNKNOWN;
  return (
    <>
      {source === 'default' ? text : <strong>{text}</strong>} <span class="aside">{inWords(name, value)}</span>
    </>
  );
}

function inWords(name: string, value: string): string {
  if (!/^\d{4,15}$/.test(value)) return '';
  return name.endsWith('.ms') ? duration(Number(value)) : name.endsWith('.bytes') ? bytes(Number(value)) : '';
}

function About({ row }: { row: SettingRow }) {
  return (
    <>
      {row.about && <p>{sentence(row.about)}</p>}
      <Facts
        facts={[
          ['comes from', sources[row.source] ?? row.source],
          ['default', visible(row.default || UNKNOWN)],
        ]}
      />
    </>
  );
}

function Edit({ row, onClose, ...subject }: Props & { row: SettingRow; onClose: () => void }) {
  const [value, setValue] = useState(row.sensitive ? '' : row.value);
  const [removes, setRemoves] = useState(false);
  const [isForAll, setForAll] = useState(row.source === 'cluster' && subject.kind === 'broker');
  const scope = isForAll ? 'cluster' : subject.kind;
  const path = isForAll ? 'configs/broker' : pathOf(subject);
  const isRemoved = removes && row.source === scope;
  const change: SettingsChange = isRemoved ? { remove: [row.name] } : { set: { [row.name]: value } };
  const isChanged = isRemoved || value !== row.value;
  const tried = useDryRun('PATCH', path, isChanged && { ...change, validateOnly: true });
  const isOfTopic = isChanged && subject.kind === 'topic';
  const outlook = useConsequences(isOfTopic && { ...change, action: 'configure-topics', names: [subject.name] });
  const isMade = async () => {
    const now = (await callApi<SettingsShape>('GET', path)).entries.find(
      (each) => each.name === row.name && each.source === scope,
    );
    return isRemoved ? now === undefined : now?.value === value;
  };
  const option = isRemoved ? ['--remove', row.name] : ['--set', `${row.name}=${row.sensitive ? '…' : value}`];
  const words = inWords(row.name, value);
  return (
    <ChangeDialog
      title={row.name}
      action="Save"
      fault={tried.error}
      command={['configs', 'alter', subject.kind, !isForAll && subject.name, option]}
      run={outlook.guard(() =>
        callApi('PATCH', path, change).then(() => `${row.name} is ${isRemoved ? 'no longer set' : 'set'}.`),
      )}
      isMade={row.sensitive ? 'it is safe to set it again' : isMade}
      onClose={onClose}
    >
      <About row={row} />
      {!isRemoved && (
        <Field
          label={words ? `value (${words})` : 'value'}
          type={row.sensitive ? 'password' : 'text'}
          value={value}
          onChange={setValue}
          isMono
        />
      )}
      <div class="toolbar">
        {subject.kind === 'broker' && (
          <Tick isOn={isForAll} onChange={setForAll}>
            For all brokers
          </Tick>
        )}
        {row.source === scope && (
          <Tick isOn={removes} onChange={setRemoves}>
            Remove the override and use the default
          </Tick>
        )}
      </div>
      <Warnings of={outlook} />
    </ChangeDialog>
  );
}

function pathOf({ kind, name }: Props): string {
  return `configs/${kind}/${named(name)}`;
}
