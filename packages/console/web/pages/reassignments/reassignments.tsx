import type {
  ReassignmentList as MovesShape,
  ReassignmentResults,
  ReassignmentRow,
  Throttle,
} from '@moldau/operations/shapes';
import { useState } from 'preact/hooks';
import { timeToFinish } from '../../../src/stats/rate.ts';
import { callApi, HttpError } from '../../api.ts';
import { bytes, count, counted, duration, partitionName, rate, share, UNKNOWN, visible } from '../../format.ts';
import { ChangeDialog, throwFailed } from '../../parts/change.tsx';
import { Facts } from '../../parts/facts.tsx';
import { Field } from '../../parts/field.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Opener } from '../../parts/opener.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { State } from '../../parts/state.tsx';
import { type Column, numberColumn, Table } from '../../parts/table.tsx';
import { href, type PageProps } from '../../route.ts';
import { may } from '../../session.ts';
import { tryParse, typedSize } from '../../typed.ts';
import { useLive } from '../../use-live.ts';
import { POLL_MS, useApi } from '../../use-query.ts';
import { NewReassignment } from './new-reassignment.tsx';
import { TooLow } from './too-low.tsx';

const STALLED_MS = 60_000;

/**
 * For each reassignment that this tab has seen: the most and the fewest bytes left, and the time of the last progress.
 */
const seen = new Map<string, { most: number; least: number; at: number }>();

const columns: Column<ReassignmentRow>[] = [
  {
    name: 'partition',
    cell: (reassignment) => (
      <a href={href(['topics', reassignment.topic], { open: reassignment.partition })}>
        {visible(partitionName(reassignment))}
      </a>
    ),
    sort: partitionName,
  },
  {
    name: 'progress',
    title: 'Since this page first saw the reassignment',
    cell: (reassignment) => <Progress reassignment={reassignment} />,
  },
  { name: 'from', cell: ({ replicas, adding }) => replicas.filter((id) => !adding.includes(id)).join(' ') },
  { name: 'to', cell: ({ replicas, removing }) => replicas.filter((id) => !removing.includes(id)).join(' ') },
  numberColumn('left', (reassignment) => reassignment.bytesLeft, bytes),
  numberColumn('rate', (reassignment) => reassignment.rate, rate),
  {
    name: 'time left',
    cell: (reassignment) =>
      duration(reassignment.bytesLeft === null ? null : timeToFinish(reassignment.bytesLeft, reassignment.rate)),
    is: 'number',
  },
];

export function Reassignments({ route: { path } }: PageProps) {
  return path[1] === 'new' ? <NewReassignment /> : <Ongoing />;
}

function Ongoing() {
  const result = useLive('reassignments');
  const reassignments = result.value ?? [];
  const limit = useApi<Throttle>(may('describeConfigs') && 'reassignments/throttle', POLL_MS).value?.throttle;
  note(reassignments);
  const left = reassignments.reduce((sum, reassignment) => sum + (reassignment.bytesLeft ?? 0), 0);
  const speed = reassignments.reduce((sum, reassignment) => sum + reassignment.rate, 0);
  const actions = may('alter') && (
    <>
      {reassignments.length > 0 && may('alterConfigs') && (
        <Opener label="Throttle">
          {(close) => <Limit limit={limit} reassignments={reassignments} onClose={close} />}
        </Opener>
      )}
      {reassignments.length > 0 && (
        <Opener label="Cancel">{(close) => <Cancel reassignments={reassignments} onClose={close} />}</Opener>
      )}
      <a class="button primary" href={href(['moves', 'new'])}>
        New reassignment
      </a>
    </>
  );
  return (
    <>
      <Heading title="Reassignments" actions={actions} />
      {reassignments.length > 0 && (
        <Facts
          facts={[
            ['partitions', count(reassignments.length)],
            ['left', bytes(left)],
            ['rate', rate(speed)],
            ['time left', duration(timeToFinish(left, speed))],
            ['throttle per broker', limit === null ? 'none' : rate(limit)],
          ]}
        />
      )}
      <TooLow reassignments={reassignments} limit={limit} />
      <Loaded result={result} what="the reassignments">
        {() => (
          <Table
            label="Reassignments"
            rows={reassignments}
            keyOf={partitionName}
            order="partition"
            columns={columns}
            empty="No reassignment is running. Start one to drain a broker, balance the cluster or change a topic's replicas."
          />
        )}
      </Loaded>
    </>
  );
}

function note(reassignments: readonly ReassignmentRow[]): void {
  const keys = new Set(reassignments.map(partitionName));
  for (const key of seen.keys()) if (!keys.has(key)) seen.delete(key);
  for (const reassignment of reassignments) {
    if (reassignment.bytesLeft === null) continue;
    const { most, least, at } = seen.get(partitionName(reassignment)) ?? {
      most: 0,
      least: Number.POSITIVE_INFINITY,
      at: 0,
    };
    const left = reassignment.bytesLeft;
    seen.set(partitionName(reassignment), {
      most: Math.max(most, left),
      least: Math.min(least, left),
      at: left < least ? Date.now() : at,
    });
  }
}

function Progress({ reassignment }: { reassignment: ReassignmentRow }) {
  const known = seen.get(partitionName(reassignment));
  if (reassignment.bytesLeft === null) return <State is="bad">no leader</State>;
  if (known === undefined) return UNKNOWN;
  if (Date.now() - known.at > STALLED_MS) return <State is="warn">stalled</State>;
  const done = known.most === 0 ? 1 : 1 - reassignment.bytesLeft / known.most;
  return (
    <>
      <progress value={done} aria-label={`progress of ${partitionName(reassignment)}`} />
      {share(done)}
    </>
  );
}

function Limit({
  limit,
  reassignments,
  onClose,
}: {
  limit: number | null | undefined;
  reassignments: readonly ReassignmentRow[];
  onClose: () => void;
}) {
  const [text, setText] = useState(limit == null ? '' : bytes(limit));
  const { value: throttle, fault } = tryParse(() => (text === '' ? null : typedSize(text)));
  const path = 'reassignments/throttle';
  return (
    <ChangeDialog
      title="Throttle"
      action="Save"
      fault={fault}
      pipe="moldau reassign list --json | "
      command={throttle == null ? undefined : ['reassign', 'apply', '-', '--throttle', throttle, '--execute']}
      run={() =>
        callApi('PUT', path, { throttle }).then(() =>
          throttle ? `The throttle is ${rate(throttle)}.` : 'The throttle was removed.',
        )
      }
      isMade={async () => (await callApi<Throttle>('GET', path)).throttle === throttle}
      onClose={onClose}
    >
      <Field label="per second and broker" placeholder="no throttle" value={text} onChange={setText} />
      <TooLow reassignments={reassignments} limit={throttle} />
    </ChangeDialog>
  );
}

function Cancel({ reassignments, onClose }: { reassignments: readonly ReassignmentRow[]; onClose: () => void }) {
  const cancel = async () => {
    const { results, error } = await callApi<ReassignmentResults>('DELETE', 'reassignments', {});
    if (error) throw new HttpError(400, error);
    throwFailed(results, 'partitions');
    return `Canceled ${counted(results.length, 'reassignment')}.`;
  };
  return (
    <ChangeDialog
      title={`Cancel ${counted(reassignments.length, 'reassignment')}`}
      action="Cancel reassignments"
      command={['reassign', 'cancel']}
      run={cancel}
      isMade={async () => (await callApi<MovesShape>('GET', 'reassignments')).reassignments.length === 0}
      onClose={onClose}
    >
      <p>These partitions keep their old replicas, and the partial copies are deleted. Completed reassignments stay.</p>
    </ChangeDialog>
  );
}
