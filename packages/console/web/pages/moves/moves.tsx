import type {
  ReassignmentList as MovesShape,
  ReassignmentResults,
  ReassignmentRow,
  Throttle,
} from '@moldau/operations/shapes';
import { useState } from 'preact/hooks';
import { timeToFinish } from '../../../src/stats/rate.ts';
import { ask, HttpError } from '../../api.ts';
import { bytes, count, counted, duration, rate, share, UNKNOWN, visible } from '../../format.ts';
import { ChangeDialog, throwFailed } from '../../parts/change.tsx';
import { Facts } from '../../parts/facts.tsx';
import { Field } from '../../parts/field.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Opener } from '../../parts/opener.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { State } from '../../parts/state.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { href, type PageProps } from '../../route.ts';
import { may } from '../../session.ts';
import { typedSize, understood } from '../../typed.ts';
import { FIGURES_MS, useAsked } from '../../use-asked.ts';
import { useLive } from '../../use-live.ts';
import { NewMove } from './new-move.tsx';
import { TooLow } from './too-low.tsx';

const STANDS_STILL_MS = 60_000;

/** Of each move that this tab has seen: the most that was left, the least, and when it got that far. */
const seen = new Map<string, { most: number; least: number; at: number }>();

const keyOf = ({ topic, partition }: ReassignmentRow) => `${topic}-${partition}`;

const columns: Column<ReassignmentRow>[] = [
  {
    name: 'partition',
    cell: (move) => <a href={href(['topics', move.topic], { open: move.partition })}>{visible(keyOf(move))}</a>,
    sort: keyOf,
  },
  { name: 'progress', title: 'Since this page first saw the move', cell: (move) => <Progress move={move} /> },
  { name: 'from', cell: ({ replicas, adding }) => replicas.filter((id) => !adding.includes(id)).join(' ') },
  { name: 'to', cell: ({ replicas, removing }) => replicas.filter((id) => !removing.includes(id)).join(' ') },
  { name: 'left', cell: (move) => bytes(move.bytesLeft), sort: (move) => move.bytesLeft, is: 'number' },
  { name: 'rate', cell: (move) => rate(move.rate), sort: (move) => move.rate, is: 'number' },
  {
    name: 'time left',
    cell: (move) => duration(move.bytesLeft === null ? null : timeToFinish(move.bytesLeft, move.rate)),
    is: 'number',
  },
];

export function Reassignments({ route: { path } }: PageProps) {
  return path[1] === 'new' ? <NewMove /> : <UnderWay />;
}

function UnderWay() {
  const asked = useLive('reassignments');
  const moves = asked.value ?? [];
  const limit = useAsked<Throttle>(may('describeConfigs') && 'reassignments/throttle', FIGURES_MS).value?.throttle;
  note(moves);
  const left = moves.reduce((sum, move) => sum + (move.bytesLeft ?? 0), 0);
  const speed = moves.reduce((sum, move) => sum + move.rate, 0);
  const actions = may('alter') && (
    <>
      {moves.length > 0 && may('alterConfigs') && (
        <Opener label="Limit">{(close) => <Limit limit={limit} moves={moves} onClose={close} />}</Opener>
      )}
      {moves.length > 0 && <Opener label="Cancel">{(close) => <Cancel moves={moves} onClose={close} />}</Opener>}
      <a class="button primary" href={href(['moves', 'new'])}>
        New move
      </a>
    </>
  );
  return (
    <>
      <Heading title="Moves" actions={actions} />
      {moves.length > 0 && (
        <Facts
          facts={[
            ['partitions', count(moves.length)],
            ['left', bytes(left)],
            ['rate', rate(speed)],
            ['time left', duration(timeToFinish(left, speed))],
            ['limit a broker', limit === null ? 'none' : rate(limit)],
          ]}
        />
      )}
      <TooLow moves={moves} limit={limit} />
      <Loaded asked={asked} what="the moves">
        {() => (
          <Table
            label="Moves"
            rows={moves}
            keyOf={keyOf}
            order="partition"
            columns={columns}
            empty="No partition is moving. A move empties a broker, balances all, or gives a topic other brokers."
          />
        )}
      </Loaded>
    </>
  );
}

function note(moves: readonly ReassignmentRow[]): void {
  const keys = new Set(moves.map(keyOf));
  for (const key of seen.keys()) if (!keys.has(key)) seen.delete(key);
  for (const move of moves) {
    if (move.bytesLeft === null) continue;
    const { most, least, at } = seen.get(keyOf(move)) ?? { most: 0, least: Number.POSITIVE_INFINITY, at: 0 };
    const left = move.bytesLeft;
    seen.set(keyOf(move), {
      most: Math.max(most, left),
      least: Math.min(least, left),
      at: left < least ? Date.now() : at,
    });
  }
}

function Progress({ move }: { move: ReassignmentRow }) {
  const known = seen.get(keyOf(move));
  if (move.bytesLeft === null) return <State is="bad">no leader</State>;
  if (known === undefined) return UNKNOWN;
  if (Date.now() - known.at > STANDS_STILL_MS) return <State is="warn">stands still</State>;
  const done = known.most === 0 ? 1 : 1 - move.bytesLeft / known.most;
  return (
    <>
      <progress value={done} aria-label={`progress of ${keyOf(move)}`} />
      {share(done)}
    </>
  );
}

function Limit({
  limit,
  moves,
  onClose,
}: {
  limit: number | null | undefined;
  moves: readonly ReassignmentRow[];
  onClose: () => void;
}) {
  const [text, setText] = useState(limit == null ? '' : bytes(limit));
  const { value: throttle, fault } = understood(() => (text === '' ? null : typedSize(text)));
  const path = 'reassignments/throttle';
  return (
    <ChangeDialog
      title="Limit"
      action="Save"
      fault={fault}
      pipe="moldau reassign list --json | "
      command={throttle == null ? undefined : ['reassign', 'apply', '-', '--throttle', throttle, '--execute']}
      run={() =>
        ask('PUT', path, { throttle }).then(() =>
          throttle ? `The limit is ${rate(throttle)}.` : 'The limit is lifted.',
        )
      }
      isMade={async () => (await ask<Throttle>('GET', path)).throttle === throttle}
      onClose={onClose}
    >
      <Field label="a second and broker" placeholder="no limit" value={text} onChange={setText} />
      <TooLow moves={moves} limit={throttle} />
    </ChangeDialog>
  );
}

function Cancel({ moves, onClose }: { moves: readonly ReassignmentRow[]; onClose: () => void }) {
  const cancel = async () => {
    const { results, error } = await ask<ReassignmentResults>('DELETE', 'reassignments', {});
    if (error) throw new HttpError(400, error);
    throwFailed(results, 'partitions');
    return `Cancelled ${counted(results.length, 'move')}.`;
  };
  return (
    <ChangeDialog
      title={`Cancel ${counted(moves.length, 'move')}`}
      action="Cancel the moves"
      command={['reassign', 'cancel']}
      run={cancel}
      isMade={async () => (await ask<MovesShape>('GET', 'reassignments')).reassignments.length === 0}
      onClose={onClose}
    >
      <p>These partitions stay where they were, and what has been copied of them is dropped. Complete moves stay.</p>
    </ChangeDialog>
  );
}
