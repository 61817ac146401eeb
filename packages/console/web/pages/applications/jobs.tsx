import type { DescribedApplication, JobPage, WaitingJob } from '@moldau/operations/shapes';
import { useState } from 'preact/hooks';
import { callApi, named } from '../../api.ts';
import { count, counted, duration, moment, UNKNOWN, visible, zone } from '../../format.ts';
import { ChangeDialog } from '../../parts/change.tsx';
import { Dialog } from '../../parts/dialog.tsx';
import { Facts } from '../../parts/facts.tsx';
import { Field } from '../../parts/field.tsx';
import { Opener } from '../../parts/opener.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { State } from '../../parts/state.tsx';
import { CELL_CHARACTERS_MAX, type Column, Table } from '../../parts/table.tsx';
import { address, href, hrefWith, route, setQuery } from '../../route.ts';
import { mayOnSomeTopic } from '../../session.ts';
import { operands } from '../../shell-line.ts';
import { useApi } from '../../use-query.ts';
import { beginning, RecordParts } from '../records/record.tsx';

const REFRESH_MS = 5000;

type Action = 'cancel' | 'run';

interface Props {
  readonly application: DescribedApplication;
}

type JobProps = Props & { readonly onRequested: (job: WaitingJob, action: Action) => void };

/** The tab Jobs of a scheduler. */
export function Jobs({ application }: Props) {
  const open = route.value.query.get('open');
  // The `after` of each page but the first, up to the open one.
  const [pageStarts, setPageStarts] = useState<readonly string[]>([]);
  const [typed, setTyped] = useState('');
  // The scheduler commits a request together with the job's next changelog record, which ends the entry here.
  const [requested, setRequested] = useState<ReadonlyMap<string, Action>>(new Map());
  const result = useApi<JobPage>(jobsPath(application) + address([], { after: pageStarts.at(-1) }), REFRESH_MS);
  const find = (event: Event) => {
    event.preventDefault();
    setQuery({ open: typed });
  };
  const onRequested = (job: WaitingJob, action: Action) => {
    setRequested((old) => new Map(old).set(placeOf(job), action));
    setQuery({ open: undefined });
  };
  return (
    <>
      <form class="toolbar" onSubmit={find}>
        <Field label="job id" type="search" size={28} value={typed} onChange={setTyped} />
        <button type="submit">Find</button>
      </form>
      <Loaded result={result} what="the jobs">
        {({ total, overdue, skipped, jobs, next }) => (
          <>
            <div class="toolbar even">
              <button
                type="button"
                aria-disabled={pageStarts.length === 0}
                onClick={() => setPageStarts(pageStarts.slice(0, -1))}
              >
                Previous
              </button>
              <button type="button" aria-disabled={!next} onClick={() => next && setPageStarts([...pageStarts, next])}>
                Next
              </button>
              {jobs.length > 0 && `${count(skipped + 1)} to ${count(skipped + jobs.length)} of `}
              {counted(total, 'waiting job')}, {count(overdue)} overdue
            </div>
            <Table label="Jobs" rows={jobs} keyOf={({ id }) => id} columns={columnsOf(requested)} empty="No jobs." />
          </>
        )}
      </Loaded>
      {open !== null && <JobPanel application={application} id={open} onRequested={onRequested} />}
    </>
  );
}

function jobsPath({ name }: DescribedApplication): string {
  return `applications/${named(name)}/jobs`;
}

function placeOf({ partition, offset }: WaitingJob): string {
  return `${partition}:${offset}`;
}

function repetitionOf({ cron, timeZone }: WaitingJob): string {
  return cron === null ? UNKNOWN : visible(`${cron} (${timeZone})`.slice(0, CELL_CHARACTERS_MAX));
}

function columnsOf(requested: ReadonlyMap<string, Action>): Column<WaitingJob>[] {
  const short = (text: string) => visible(text.slice(0, CELL_CHARACTERS_MAX));
  return [
    { name: 'id', cell: ({ id }) => <a href={hrefWith({ open: id })}>{short(id)}</a>, is: 'mono short' },
    { name: 'due', cell: (job) => <Due job={job} request={requested.get(placeOf(job))} /> },
    { name: 'next time', title: `In ${zone()}`, cell: ({ due }) => moment(due) },
    { name: 'repeats', cell: repetitionOf },
    { name: 'topic', cell: ({ topic }) => short(topic ?? UNKNOWN) },
    { name: 'value', cell: (job) => beginning(job.decoded ?? job.value, false), is: 'mono rest' },
  ];
}

function Due({ job: { due }, request }: { job: WaitingJob; request?: Action | undefined }) {
  if (request !== undefined) return <State is="warn">{request === 'run' ? 'run' : 'cancellation'} requested</State>;
  if (due === null) return <State is="bad">never</State>;
  const leftMs = due - Date.now();
  // A job may have been written since the last refresh.
  if (leftMs < -2 * REFRESH_MS) return <State is="warn">{duration(-leftMs)} overdue</State>;
  return <span>{leftMs < 1000 ? 'now' : `in ${duration(leftMs)}`}</span>;
}

function JobPanel({ id, ...props }: JobProps & { id: string }) {
  const { application } = props;
  const result = useApi<WaitingJob>(`${jobsPath(application)}/${named(id)}`, REFRESH_MS);
  const canRun = application.requests.includes('run');
  const opener = (job: WaitingJob, label: string, action: Action) => (
    <Opener label={label}>{(close) => <RequestDialog {...props} job={job} action={action} onClose={close} />}</Opener>
  );
  return (
    <Dialog title={`Job ${id}`} isPanel onClose={() => setQuery({ open: undefined })}>
      <Loaded result={result} what="the job">
        {(job) => (
          <>
            <Facts
              facts={[
                ['due', <Due key="due" job={job} />],
                [`next time in ${zone()}`, moment(job.due)],
                job.cron !== null && ['repeats', repetitionOf(job)],
                job.topic !== null && [
                  'topic',
                  <a key="topic" href={href(['topics', job.topic])}>
                    {visible(job.topic)}
                  </a>,
                ],
              ]}
            />
            {mayOnSomeTopic('write') && (
              <div class="toolbar even">
                {canRun && job.due !== null && opener(job, 'Run now', 'run')}
                {opener(job, 'Cancel job', 'cancel')}
                {!canRun && <span class="quiet">To run a job, every process must report that it supports this.</span>}
              </div>
            )}
            <RecordParts key={placeOf(job)} record={job} />
          </>
        )}
      </Loaded>
    </Dialog>
  );
}

function RequestDialog(props: JobProps & { job: WaitingJob; action: Action; onClose: () => void }) {
  const { application, action, onRequested, onClose } = props;
  // A refresh must not turn the request into one for the job's following time.
  const [job] = useState(props.job);
  const path = `${jobsPath(application)}/${named(job.id)}`;
  const run = async () => {
    await (action === 'run' ? callApi('POST', `${path}/run`, { due: job.due }) : callApi('DELETE', path));
    onRequested(job, action);
    return `Requested to ${action} the job ${job.id}.`;
  };
  const effect =
    action === 'cancel'
      ? 'The scheduler deletes the job. If it is due before the request is read, it may still be written.'
      : `The scheduler writes the record now, unless the job is written, canceled or rescheduled before the request is read. ${job.cron === null ? 'The job then ends.' : 'The job keeps its schedule.'}`;
  return (
    <ChangeDialog
      title={`${action === 'run' ? 'Run' : 'Cancel'} ${job.id}`}
      action={action === 'run' ? 'Run' : 'Cancel the job'}
      run={run}
      isMade="check the list of jobs before you try again"
      command={['jobs', action, operands(application.name, job.id)]}
      onClose={onClose}
    >
      <p>{effect}</p>
    </ChangeDialog>
  );
}
