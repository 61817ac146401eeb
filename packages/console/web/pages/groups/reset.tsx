import type { DescribedGroup, ResetResult, ResetRow } from '@moldau/operations/shapes';
import { useState } from 'preact/hooks';
import { callApi, type ErrorText, named } from '../../api.ts';
import { count, counted, partitionName, visible, zone } from '../../format.ts';
import { ChangeDialog, throwFailed } from '../../parts/change.tsx';
import { type Outlook, useConsequences, Warnings } from '../../parts/consequences.tsx';
import { Dialog } from '../../parts/dialog.tsx';
import { Choice, Field, type Option } from '../../parts/field.tsx';
import { Loading } from '../../parts/problem.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { shellLine } from '../../shell-line.ts';
import { tryParse, typedDuration, typedNumber, typedTime } from '../../typed.ts';
import { useDryRun } from '../../use-query.ts';

interface Way {
  readonly words: string;
  /** The equivalent option of `moldau groups reset-offsets`. */
  readonly option: string;
  readonly field?: { readonly label: string; readonly example: string; read(text: string): string | number };
}

const ways: Readonly<Record<string, Way>> = {
  time: {
    words: 'a time',
    option: '--to-datetime',
    field: { label: `time in ${zone()}`, example: '09:00', read: (text) => typedTime(text) },
  },
  earliest: { words: 'the earliest offset', option: '--to-earliest' },
  latest: { words: 'the latest offset', option: '--to-latest' },
  duration: {
    words: 'a duration ago',
    option: '--by-duration',
    field: { label: 'duration', example: '2 h', read: (text) => `${typedDuration(text)}ms` },
  },
  offset: {
    words: 'an offset',
    option: '--to-offset',
    field: { label: 'offset', example: '81204', read: (text) => typedNumber(text, 'offset') },
  },
  shift: {
    words: 'a relative offset',
    option: '--shift-by',
    field: {
      label: 'records; negative goes back',
      example: '-100',
      read: (text) => typedNumber(text, 'number of records', Number.MIN_SAFE_INTEGER),
    },
  },
  group: {
    words: "another group's offsets",
    option: '--from-file',
    field: { label: 'group', example: 'billing', read: (text) => text },
  },
};

const MEMBERS_NAMED = 5;

const columns: Column<ResetRow>[] = [
  { name: 'partition', cell: (row) => visible(partitionName(row)) },
  { name: 'now', cell: ({ before }) => count(before), is: 'number' },
  { name: 'then', cell: ({ offset }) => count(offset), is: 'number' },
  { name: 'records', cell: (row) => visible([effect(row), row.note].filter(Boolean).join('; ')), is: 'wraps' },
];

/** The dialog that resets a group's offsets. For the group of an application, it only explains why that is useless. */
export function Reset({ group, onClose }: { group: DescribedGroup; onClose: () => void }) {
  const outlook = useConsequences({ action: 'reset-offsets', names: [group.group] });
  if (!outlook.isRejected) return <ResetForm group={group} outlook={outlook} onClose={onClose} />;
  return (
    <Dialog title={`Reset the offsets of ${group.group}`} onClose={onClose}>
      <Warnings of={outlook} />
    </Dialog>
  );
}

/** Its Apply button is enabled once a dry run has shown the new offsets. */
function ResetForm({ group, outlook, onClose }: { group: DescribedGroup; outlook: Outlook; onClose: () => void }) {
  const [name, setName] = useState('time');
  const [text, setText] = useState('');
  const [topic, setTopic] = useState('');
  const { field, option } = ways[name]!;
  const isFilled = field === undefined || text !== '';
  const { value, fault } = tryParse(() => (isFilled ? field?.read(text) : undefined));
  const path = `groups/${named(group.group)}/offsets`;
  const reset = { to: field ? `${name}:${value}` : name, ...(topic !== '' && { topics: [topic] }) };
  const isRequested = isFilled && fault === undefined && group.members.length === 0;
  const plan = useDryRun<ResetResult>('POST', path, isRequested && { ...reset, dryRun: true });
  const rows = plan.value?.partitions ?? [];
  const apply = async () => {
    const { partitions } = await callApi<ResetResult>('POST', path, reset);
    throwFailed(partitions, 'partitions');
    return `Reset the offsets of group ${group.group} in ${counted(partitions.length, 'partition')}.`;
  };
  const topics: Option[] = [['', 'all topics'], ...new Set(group.partitions.map((row) => row.topic))];
  const target =
    name === 'group'
      ? [option, 'offsets.json']
      : [topic ? ['--topic', topic] : '--all-topics', option, field && (value ?? '…')];
  return (
    <ChangeDialog
      title={`Reset the offsets of ${group.group}`}
      action="Apply"
      fault={inUse(group) ?? fault ?? plan.error ?? rows.find(({ error }) => error)?.error}
      isReady={rows.length > 0}
      pipe={
        name === 'group'
          ? `${shellLine(['moldau', 'groups', 'describe', text, '--json'])} > offsets.json && `
          : undefined
      }
      command={['groups', 'reset-offsets', group.group, target, '--execute']}
      run={outlook.guard(apply)}
      isMade="close this dialog and check the committed offsets before you apply it again"
      onClose={onClose}
    >
      <div class="toolbar">
        <Choice
          label="to"
          value={name}
          onChange={setName}
          options={Object.entries(ways).map(([key, { words }]) => [key, words])}
        />
        {field && (
          <Field label={field.label} placeholder={field.example} value={text} onChange={setText} isWide isMono />
        )}
        {topics.length > 2 && <Choice label="in" value={topic} onChange={setTopic} options={topics} />}
      </div>
      {rows.length > 0 && (
        <div class="bounded">
          <Table label="Planned offsets" rows={rows} keyOf={partitionName} columns={columns} />
        </div>
      )}
      {isRequested && plan.value === undefined && plan.error === undefined && <Loading what="the offsets" />}
      <Warnings of={outlook} />
    </ChangeDialog>
  );
}

function effect({ before, offset }: ResetRow): string {
  if (before === null) return 'first offset';
  return before === offset ? 'stays' : `${count(Math.abs(before - offset))} ${offset < before ? 'again' : 'skipped'}`;
}

function inUse({ members }: DescribedGroup): ErrorText | undefined {
  if (members.length === 0) return undefined;
  const names = members.slice(0, MEMBERS_NAMED).map(({ id, clientId, host }) => `${clientId || id} (${host})`);
  const more = members.length > MEMBERS_NAMED ? ` and ${members.length - MEMBERS_NAMED} more` : '';
  return {
    what: 'The group is in use',
    why: 'its members would overwrite the new offsets',
    do: `stop ${names.join(', ')}${more}. This dialog updates when they have left`,
  };
}
