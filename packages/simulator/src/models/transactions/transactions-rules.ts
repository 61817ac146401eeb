import { pushAll } from '@moldau/core';
import type { Client, Outcome } from './transaction-client.ts';
import type { Entry } from './transaction-log.ts';
import type { TransactionsState } from './transactions-state.ts';

/** The states in which no transaction is in progress: Empty, CompleteCommit and CompleteAbort. */
const SETTLED: readonly number[] = [0, 4, 5];

/** Checks the invariants that hold in every state. */
export function brokenTransactionRule({ coordinators, partitions }: TransactionsState): string | undefined {
  const broken = [...coordinators, ...partitions].find(({ view }) => view.broken !== undefined)?.view.broken;
  if (broken !== undefined) return `R a node threw ${broken}`;
  for (const { view } of partitions) {
    const { problem } = contentsOf(view.entries);
    if (problem !== undefined) return `X5 partition ${view.partition}: ${problem}`;
  }
  return undefined;
}

/**
 * Checks the invariants of a state in which no step is left. `isUndisturbed` means that no second producer took over
 * the transactional id and no transaction timed out.
 */
export function brokenAtRest(state: TransactionsState, isUndisturbed: boolean): string | undefined {
  const { coordinators, partitions, clients } = state;
  const status = coordinators.at(-1)!.view.known?.transactionStatus ?? 0;
  if (!SETTLED.includes(status)) return `X8 the transaction stays in state ${status}`;
  const contents = partitions.map(({ view }) => contentsOf(view.entries));
  const open = contents.findIndex(({ isOpen }) => isOpen);
  if (open >= 0) return `X8 a transaction stays open in partition ${open}`;
  for (const { name, plans, outcomes } of clients)
    for (const [index, outcome] of outcomes.entries()) {
      if (plans[index]!.isEmpty) continue;
      const problem = outcomeMismatch(`${name}${index}`, outcome, contents);
      if (problem !== undefined) return problem;
    }
  return isUndisturbed ? unexpectedOutcome(clients[0]!) : undefined;
}

/** Describes a transaction that did not end as planned although its producer saw no failure. */
function unexpectedOutcome({ name, plans, outcomes, gaveUp }: Client): string | undefined {
  const index = plans.findIndex(
    ({ commits }, i) => outcomes[i] !== (commits && !gaveUp.includes(i) ? 'committed' : 'aborted'),
  );
  return index < 0 ? undefined : `L1 transaction ${name}${index} is ${outcomes[index] ?? 'never done'}, for no reason`;
}

interface Contents {
  /** The committed transactions, by the names in their records. */
  readonly counted: readonly string[];
  readonly isOpen: boolean;
  readonly problem: string | undefined;
}

function outcomeMismatch(transaction: string, outcomes: Outcome, contents: readonly Contents[]): string | undefined {
  const times = contents.map(({ counted }) => counted.filter((name) => name === transaction).length);
  if (new Set(times).size > 1) return `X1 transaction ${transaction} is committed in only one partition`;
  const matches = outcomes === 'unknown' || times[0] === (outcomes === 'committed' ? 1 : 0);
  return matches ? undefined : `X3 transaction ${transaction} is ${outcomes}, but is visible ${times[0]} times`;
}

const known = new WeakMap<readonly Entry[], Contents>();

function contentsOf(entries: readonly Entry[]): Contents {
  const contents = known.get(entries) ?? readContents(entries);
  known.set(entries, contents);
  return contents;
}

function readContents(entries: readonly Entry[]): Contents {
  const open = new Map<number, { readonly epoch: number; readonly names: string[] }>();
  const counted: string[] = [];
  let problem: string | undefined;
  for (const { producerId, producerEpoch: epoch, transaction, end } of entries) {
    const begun = open.get(producerId);
    if (end === undefined) {
      if (begun !== undefined && (begun.epoch !== epoch || begun.names[0] !== transaction))
        problem ??= `a record of ${transaction} is in the transaction of ${begun.names[0]}`;
      open.set(producerId, { epoch, names: [...(begun?.names ?? []), transaction!] });
    } else {
      open.delete(producerId);
      if (end === 'commit' && begun !== undefined) pushAll(counted, begun.names);
    }
  }
  return { counted, isOpen: open.size > 0, problem };
}
