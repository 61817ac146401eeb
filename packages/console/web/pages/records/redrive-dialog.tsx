import type { Redrive, Redriven, Search } from '@moldau/operations/shapes';
import { useState } from 'preact/hooks';
import { callApi, HttpError } from '../../api.ts';
import { count, counted, visible } from '../../format.ts';
import { ChangeDialog } from '../../parts/change.tsx';
import { Field } from '../../parts/field.tsx';
import { Loading } from '../../parts/problem.tsx';
import { State } from '../../parts/state.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { useDryRun } from '../../use-query.ts';

type Target = Redriven['topics'][number];

/** The numbers of records without a destination, and of those on which the filter failed. */
interface Skipped {
  readonly unaddressed: number;
  readonly unfiltered: number;
}

const POSITIONS_MAX = 5;

const columns: Column<Target>[] = [
  { name: 'records', cell: ({ records }) => count(records), is: 'number' },
  {
    name: 'destination',
    cell: ({ topic, error }) =>
      topic === null ? 'none: no header names another topic' : <State is={error && 'bad'}>{visible(topic)}</State>,
    is: 'rest',
  },
];

/** Copies all matching records to the topics in their headers, after showing a dry run. */
export function RedriveDialog({ topic, search, onClose }: { topic: string; search: Search; onClose: () => void }) {
  const { follow: _live, from: given = 'newest', ...filter } = search;
  const [from, setFrom] = useState(['newest', 'end'].includes(given) ? 'beginning' : given);
  const [to, setTo] = useState('');
  const [sent, setSent] = useState(0);
  const [skipped, setSkipped] = useState<Skipped>({ unaddressed: 0, unfiltered: 0 });
  const redrive: Redrive = { ...filter, topic, from, ...(to !== '' && { to }) };
  const plan = useDryRun<Redriven>('POST', 'redrive', { ...redrive, dryRun: true });
  const send = async () => {
    const result = await callApi<Redriven>('POST', 'redrive', redrive);
    const { topics, failed, failure, unsent = [], next } = result;
    const rejection = topics.find(({ error }) => error)?.error;
    if (rejection) throw new HttpError(400, rejection);
    const done = sent + going(topics) - failed;
    if (failure) throw new HttpError(400, { ...failure, what: `${outcomeOf(topic, done, unsent)}: ${failure.what}` });
    const left = addSkipped(skipped, result);
    if (next === undefined) return `Redrove ${counted(done, 'record')}${noteOf(left)}. The originals stay in ${topic}.`;
    setFrom(next);
    setSent(done);
    setSkipped(left);
    return undefined;
  };
  const isFiltered = filter.key !== undefined || filter.where !== undefined || filter.partition !== undefined;
  return (
    <ChangeDialog
      title={`Redrive from ${topic}`}
      action="Send"
      fault={plan.error ?? plan.value?.topics.find(({ error }) => error)?.error}
      isReady={going(plan.value?.topics) > 0 || plan.value?.next !== undefined}
      command={
        isFiltered || from !== 'beginning' ? undefined : ['redrive', topic, to !== '' && ['--to', to], '--execute']
      }
      run={send}
      isMade="check the newest records of the destinations for the header moldau.redriven before you send them again"
      onClose={onClose}
    >
      <p>
        All records {isFiltered && 'that match the search'} from {from === 'beginning' ? 'the beginning' : 'there'} on
        are copied, each time you send. The copies get the header <code>moldau.redriven</code>.
      </p>
      {sent > 0 && <p role="status">{count(sent)} were sent. These are next.</p>}
      {plan.value === undefined ? (
        plan.error === undefined && <Loading what="the count" />
      ) : (
        <Table
          label="Destinations"
          rows={plan.value.topics}
          keyOf={(row) => row.topic ?? ''}
          columns={columns}
          empty="No record matches."
        />
      )}
      <FilterFailures failures={plan.value?.filterFailures} />
      {plan.value?.next !== undefined && <p>More records follow. They are shown after these are sent.</p>}
      <Field label="send all to this topic instead" value={to} onChange={setTo} placeholder="from their headers" />
    </ChangeDialog>
  );
}

function FilterFailures({ failures }: { failures: Redriven['filterFailures'] }) {
  if (failures === undefined) return null;
  return (
    <p role="status">
      <State is="warn">The redrive skips {counted(failures.records, 'record')} on which the filter failed:</State>{' '}
      {visible(failures.reason)}
    </p>
  );
}

function addSkipped(before: Skipped, { topics, filterFailures }: Redriven): Skipped {
  return {
    unaddressed: before.unaddressed + (topics.find(({ topic }) => topic === null)?.records ?? 0),
    unfiltered: before.unfiltered + (filterFailures?.records ?? 0),
  };
}

function noteOf({ unaddressed, unfiltered }: Skipped): string {
  const parts = [
    unaddressed > 0 && `${count(unaddressed)} without a destination`,
    unfiltered > 0 && `${count(unfiltered)} on which the filter failed`,
  ].filter(Boolean);
  return parts.length === 0 ? '' : `, and skipped ${parts.join(' and ')}`;
}

function going(targets: readonly Target[] = []): number {
  return targets.reduce((sum, each) => sum + (each.topic === null ? 0 : each.records), 0);
}

function outcomeOf(topic: string, sent: number, unsent: NonNullable<Redriven['unsent']>): string {
  const first = unsent.slice(0, POSITIONS_MAX).map(({ partition, offset }) => `${topic}-${partition} offset ${offset}`);
  return `${count(sent)} were redriven and ${count(unsent.length)} were rejected, beginning with ${first.join(', ')}`;
}
