import type {
  BrokerRow,
  ReassignmentGoal,
  ReassignmentList,
  ReassignmentResults,
  ReassignmentRow,
} from '@moldau/operations/shapes';
import { wordsOf } from '@moldau/operations/terminal';
import { useState } from 'preact/hooks';
import { timeToFinish } from '../../../src/stats/rate.ts';
import { callApi, HttpError } from '../../api.ts';
import { bytes, count, counted, duration, partitionName, visible } from '../../format.ts';
import { Change, throwFailed } from '../../parts/change.tsx';
import { Choice, Field, FileField, Tick } from '../../parts/field.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Loading, Problem, sentence } from '../../parts/problem.tsx';
import { State } from '../../parts/state.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { go, route, setQuery } from '../../route.ts';
import { may } from '../../session.ts';
import type { Word } from '../../shell-line.ts';
import { tryParse, typedBrokers, typedNumber, typedSize } from '../../typed.ts';
import { useLive } from '../../use-live.ts';
import { useDryRun } from '../../use-query.ts';
import { TooLow } from './too-low.tsx';
import { busiest, bytesOfOne } from './traffic.ts';

const whats = {
  drain: 'Drain a broker',
  balance: 'Balance the cluster',
  topic: 'Change a topic',
  file: 'Apply a file',
};

/** The API's limit for one request. */
const FILE_BYTES_MAX = 1_000_000;

type Upload = { readonly name: string; readonly text: string | undefined };

const given = (name: string) => route.value.query.get(name) ?? '';
const bound = (name: string) => ({ value: given(name), onChange: (text: string) => setQuery({ [name]: text }) });

/** Shows the same plan as `moldau reassign`. Nothing changes until the user presses Run. */
export function NewReassignment() {
  const brokers = (useLive('brokers').value ?? []).toSorted((a, b) => a.id - b.id);
  const [file, setFile] = useState<Upload>();
  const limit = may('alterConfigs') ? given('limit') || '20 MB' : 'none';
  const [limitText, setLimitText] = useState(limit);
  const { value: request, fault } = tryParse(() => requestOf(file));
  const { value: throttle, fault: wrongLimit } = tryParse(() =>
    /^(?:none)?$/.test(limitText) ? undefined : typedSize(limitText),
  );
  const plan = useDryRun<ReassignmentList>('POST', 'reassignments/plan', may('alter') && request?.goal);
  const { reassignments = [], logDirMoves = [] } = plan.value ?? {};
  const setLimit = (text: string) => {
    setLimitText(text);
    setQuery({ limit: text || 'none' });
  };
  if (!may('alter')) return <Problem error={{ what: 'You need Alter on the cluster to reassign partitions' }} />;
  return (
    <>
      <Heading title="New reassignment" />
      <Change
        action="Run"
        fault={fault ?? wrongLimit ?? plan.error}
        isReady={reassignments.length + logDirMoves.length > 0}
        command={
          request && [
            'reassign',
            request.words,
            throttle !== undefined && ['--throttle', throttle],
            '--execute',
            '--wait',
          ]
        }
        run={() => run(plan.value!, throttle, request!.goal)}
        isMade="check the Reassignments page; it is safe to run the same plan again"
        onDone={() => go(['moves'])}
      >
        <ol class="steps">
          <GoalStep brokers={brokers} onFile={setFile} />
          <ThrottleStep value={limitText} onChange={setLimit} />
          <li>
            <h2>3 Review</h2>
            <div>
              {request === undefined && <p class="quiet">The plan appears here.</p>}
              {request !== undefined && plan.value === undefined && plan.error === undefined && (
                <Loading what="the plan" />
              )}
              {plan.value && <PlanPreview plan={plan.value} brokers={brokers} throttle={throttle} />}
              {logDirMoves.map((move) => (
                <p key={`${move.broker} ${partitionName(move)}`}>
                  {visible(`${partitionName(move)} will move to ${move.path} on broker ${move.broker}.`)}
                </p>
              ))}
            </div>
          </li>
        </ol>
      </Change>
    </>
  );
}

async function run(
  { reassignments: planned, logDirMoves }: ReassignmentList,
  throttle: number | undefined,
  goal: ReassignmentGoal,
): Promise<string> {
  const reassignments = planned.map(({ topic, partition, replicas, removing }) => ({
    topic,
    partition,
    replicas,
    removing,
  }));
  // The file and the rows together could exceed the size limit of a request, so its partitions are pinned first.
  if ('file' in goal) await callApi('POST', 'reassignments', { reassignments: [], logDirMoves: [], file: goal.file });
  const named = 'topic' in goal && { topic: goal.topic };
  const body = { reassignments, logDirMoves, throttle, ...named, ...(('drain' in goal || 'balance' in goal) && goal) };
  const { results, error } = await callApi<ReassignmentResults>('POST', 'reassignments', body);
  if (error) throw new HttpError(400, error);
  throwFailed(results, 'partitions');
  const started = `Started to reassign ${counted(reassignments.length, 'partition')}`;
  return logDirMoves
    ? `${started}, and to move ${counted(logDirMoves.length, 'replica')} between log directories.`
    : `${started}.`;
}

function GoalStep({ brokers, onFile }: { brokers: readonly BrokerRow[]; onFile: (file: Upload | undefined) => void }) {
  const what = given('what') || 'drain';
  const read = async (file: File | undefined) =>
    onFile(file && { name: file.name, text: file.size > FILE_BYTES_MAX ? undefined : await file.text() });
  return (
    <li>
      <h2>1 Goal</h2>
      <div>
        <fieldset class="toolbar" aria-label="Goal">
          {Object.entries(whats).map(([name, words]) => (
            <Tick key={name} group="what" isOn={what === name} onChange={() => setQuery({ what: name })}>
              {words}
            </Tick>
          ))}
        </fieldset>
        <div class="toolbar">
          {what === 'drain' && (
            <Choice
              label="broker"
              options={[['', 'choose one'], ...brokers.map(({ id }) => String(id))]}
              {...bound('broker')}
            />
          )}
          {what === 'topic' && (
            <>
              <Field label="topics, comma-separated" size={28} {...bound('topic')} />
              <Field label="replicas" size={10} placeholder="unchanged" {...bound('factor')} />
              <Field label="on brokers" size={14} placeholder="any; or 1,2,3" {...bound('to')} />
            </>
          )}
          {what === 'file' && (
            <FileField label="JSON from kafka-reassign-partitions or moldau reassign --json" onChange={read} />
          )}
        </div>
      </div>
    </li>
  );
}

function ThrottleStep({ value, onChange }: { value: string; onChange: (text: string) => void }) {
  return (
    <li>
      <h2>2 Throttle</h2>
      <div class="toolbar">
        {may('alterConfigs') ? (
          <Field label="per second and broker" size={12} placeholder="none" value={value} onChange={onChange} />
        ) : (
          'None: a throttle needs AlterConfigs on the cluster.'
        )}
      </div>
    </li>
  );
}

/** Returns undefined while the form is incomplete. Throws an Error if it is invalid. */
function requestOf(file: Upload | undefined): { goal: ReassignmentGoal; words: Word[] } | undefined {
  const what = given('what') || 'drain';
  const list = (name: string) => wordsOf(given(name));
  if (what === 'balance') return { goal: { balance: true }, words: ['balance'] };
  if (what === 'drain' && given('broker') !== '')
    return { goal: { drain: [typedNumber(given('broker'), 'broker')] }, words: ['drain', '--broker', given('broker')] };
  if (what === 'file' && file !== undefined) {
    if (file.text === undefined)
      throw new Error(`The file is larger than ${bytes(FILE_BYTES_MAX)}: use moldau reassign apply`);
    return { goal: { file: file.text }, words: ['apply', file.name] };
  }
  if (what !== 'topic' || list('topic').length === 0 || given('factor') + given('to') === '') return undefined;
  const replicasTo = list('to').length === 0 ? [] : typedBrokers(given('to'));
  const replicationFactor = given('factor') === '' ? undefined : typedNumber(given('factor'), 'number of replicas', 1);
  return {
    goal: {
      topic: list('topic'),
      ...(replicasTo.length > 0 && { replicasTo }),
      ...(replicationFactor && { replicationFactor }),
    },
    words: [
      'topic',
      list('topic')[0],
      replicasTo.length > 0 && ['--replicas-to', replicasTo.join()],
      replicationFactor !== undefined && ['--replication-factor', replicationFactor],
    ],
  };
}

function PlanPreview({
  plan,
  brokers,
  throttle,
}: {
  plan: ReassignmentList;
  brokers: readonly BrokerRow[];
  throttle: number | undefined;
}) {
  const reassignments = plan.reassignments;
  const notes = plan.notes?.map((note) => (
    <p key={note}>
      <State is="warn">{sentence(note)}</State>
    </p>
  ));
  if (reassignments.length === 0)
    return (
      <>
        <p>No partition {plan.hiddenReplicas && 'that you may describe '}needs to be reassigned.</p>
        {notes}
      </>
    );
  const total = reassignments.reduce((sum, { bytesLeft }) => sum + (bytesLeft ?? 0), 0);
  const takes =
    throttle === undefined
      ? ''
      : `, about ${duration(Math.max(1000, timeToFinish(busiest(reassignments, bytesOfOne), throttle) ?? 0))}`;
  const holds = ({ id, replicas }: BrokerRow) => {
    const after = reassignments.reduce(
      (sum, reassignment) =>
        sum + Number(reassignment.adding.includes(id)) - Number(reassignment.removing.includes(id)),
      replicas,
    );
    return `${id} hosts ${after === 0 ? 'nothing' : count(after)}`;
  };
  const columns: Column<ReassignmentRow>[] = [
    { name: 'partition', cell: ({ topic, partition }) => visible(`${topic}-${partition}`) },
    { name: 'to copy', cell: ({ bytesLeft }) => bytes(bytesLeft), is: 'number' },
    ...brokers.map(({ id }) => ({
      name: `broker ${id}`,
      cell: (reassignment: ReassignmentRow) => mark(reassignment, id),
    })),
  ];
  return (
    <>
      <p>
        <strong>
          {counted(reassignments.length, 'partition')}, {bytes(total)} to copy{takes}.
        </strong>{' '}
        Afterward, broker {brokers.map(holds).join(', ')}.
      </p>
      {notes}
      <TooLow reassignments={reassignments} limit={throttle} />
      <div class="bounded">
        <Table label="Plan" rows={reassignments} keyOf={partitionName} columns={columns} />
      </div>
    </>
  );
}

function mark({ replicas, adding, removing }: ReassignmentRow, id: number) {
  const leads = replicas.find((each) => !removing.includes(each)) === id;
  if (removing.includes(id)) return <strong>− removed</strong>;
  if (adding.includes(id)) return <strong>+ added{leads && ', leader'}</strong>;
  return <span class="quiet">{leads ? '■ leader' : replicas.includes(id) ? '□ follower' : ''}</span>;
}
