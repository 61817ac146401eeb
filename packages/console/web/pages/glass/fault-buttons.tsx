import { type Cut, type Fault, type FaultState, PAUSE_MS } from '../../../src/shapes/faults.ts';
import { count } from '../../format.ts';
import type { Fact } from '../../parts/facts.tsx';
import { State } from '../../parts/state.tsx';
import type { Faults } from './use-faults.ts';

export type Ways = Extract<Fault, { fault: 'cut' }>['ways'];

/** Returns the directions in which a node is cut off from all other nodes that appear in the cuts, or undefined. */
export function waysCut(id: number, cuts: readonly Cut[]): Ways | undefined {
  const others = [...new Set(cuts.flatMap(({ from, to }) => [from, to]))].filter((other) => other !== id);
  const isCut = (from: number, to: number) => cuts.some((cut) => cut.from === from && cut.to === to);
  const isOut = others.length > 0 && others.every((other) => isCut(id, other));
  const isIn = others.length > 0 && others.every((other) => isCut(other, id));
  return isOut ? (isIn ? 'both' : 'out') : isIn ? 'in' : undefined;
}

/**
 * A node's fault buttons. Each turns into its opposite, such as Kill into Start, so that it keeps the keyboard focus.
 */
export function NodeButtons({ id: node, faults, ways }: { id: number; faults: Faults; ways: Ways }) {
  const { state, cause } = faults;
  const process = state?.nodes.find(({ id }) => id === node)?.process;
  if (state === undefined || process === undefined) return null;
  const button = (word: string, fault: Fault, undoes = false, isIdle = false) => (
    <button
      type="button"
      class={undoes ? 'primary' : undefined}
      aria-label={`${word} node ${node}`}
      aria-disabled={isIdle}
      onClick={() => isIdle || cause(fault)}
    >
      {word}
    </button>
  );
  return (
    <>
      {process === 'stopped'
        ? button('Start', { fault: 'start', node }, true)
        : button('Kill', { fault: 'kill', node })}
      {process === 'paused'
        ? button('Resume', { fault: 'resume', node }, true)
        : button(`Pause ${PAUSE_MS / 1000} s`, { fault: 'pause', node, forMs: PAUSE_MS }, false, process === 'stopped')}
      {waysCut(node, state.cuts) === undefined
        ? button('Cut off', { fault: 'cut', node, ways }, false, state.nodes.length === 1)
        : button('Heal', { fault: 'heal' }, true)}
    </>
  );
}

export function WriteButtons({ faults: { state, cause, underWay }, onWrite }: { faults: Faults; onWrite(): void }) {
  if (state === undefined) return null;
  const { writing, acknowledged } = state;
  const cannotCheck = acknowledged === 0 || underWay.includes('check');
  return (
    <>
      <button
        type="button"
        class={writing ? undefined : 'primary'}
        aria-disabled={underWay.includes('write')}
        onClick={async () => (await cause({ fault: 'write', on: !writing })) && !writing && onWrite()}
      >
        {writing ? 'Stop writing' : 'Write'}
      </button>
      <button type="button" aria-disabled={cannotCheck} onClick={() => cannotCheck || cause({ fault: 'check' })}>
        Check
      </button>
    </>
  );
}

export function writerFacts({ acknowledged, waiting, check }: FaultState): Fact[] {
  const missing = check === null ? 0 : check.acknowledged - check.found;
  const checked = check && (
    <State is={missing + check.disordered > 0 ? 'bad' : 'good'}>
      {count(check.acknowledged)} acknowledged, {count(check.found)} found
      {missing > 0 && `, ${count(missing)} missing`}
      {check.disordered > 0 && `, ${count(check.disordered)} duplicated or out of order`}
    </State>
  );
  return [
    ['acknowledged', count(acknowledged)],
    ['waiting', <State is={waiting > 2 ? 'warn' : undefined}>{count(waiting)}</State>],
    ['check', <span role="status">{checked ?? '–'}</span>],
  ];
}
