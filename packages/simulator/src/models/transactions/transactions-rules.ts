import { pushAll } from '@moldau/core';
import type { Client, Told } from './transaction-client.ts';
import type { Entry } from './transaction-log.ts';
import type { TransactionsState } from './transactions-state.ts';

/** Empty, CompleteCommit and CompleteAbort. */
const SETTLED: readonly number[] = [0, 4, 5];

/** What holds at every moment. */
export function brokenTransactionRule({ coordinators, partitions }: TransactionsState): string | undefined {
  const broken = [...coordinators, ...partitions].find(({ view }) => view.broken !== undefined)?.view.broken;
  if (broken !== undefined) return `R a node threw ${broken}`;
  for (const { view } of partitions) {
    const { wrong } = contentsOf(view.entries);
    if (wrong !== undefined) return `X5 partition ${view.partition}: ${wrong}`;
  }
  return undefined;
}

/** What holds when nothing is left to happen. `isUndisturbed`: nobody took the name, and no transaction was open for too long. */
export function brokenAtRest(state: TransactionsState, isUndisturbed: boolean): string | undefined {
  const { coordinators, partitions, clients } = state;
  const status = coordinators.at(-1)!.view.known?.transactionStatus ?? 0;
  if (!SETTLED.includes(status)) return `X8 the transaction stays in state ${status}`;
  const contents = partitions.map(({ view }) => contentsOf(view.entries));
  const open = contents.findIndex(({ isOpen }) => isOpen);
  if (open >= 0) return `X8 a transaction stays open in partition ${open}`;
  for (const { name, plans, told } of clients)
    for (const [place, outcome] of told.entries()) {
      if (plans[place]!.isEmpty) continue;
      const wrong = otherThanTold(`${name}${place}`, outcome, contents);
      if (wrong !== undefined) return wrong;
    }
  return isUndisturbed ? spoiled(clients[0]!) : undefined;
}

/** A transaction that did not end as it was meant to, for no reason that its producer knows. */
function spoiled({ name, plans, told, gaveUp }: Client): string | undefined {
  const place = plans.findIndex(
    ({ commits }, i) => told[i] !== (commits && !gaveUp.includes(i) ? 'committed' : 'aborted'),
  );
  return place < 0 ? undefined : `L1 transaction ${name}${place} is ${told[place] ?? 'never done'}, for no reason`;
}

interface Contents {
  /** Transactions that count, by the names that their records bear. */
  readonly counted: readonly string[];
  readonly isOpen: boolean;
  readonly wrong: string | undefined;
}

function otherThanTold(transaction: string, told: Told, contents: readonly Contents[]): string | undefined {
  const times = contents.map(({ counted }) => counted.filter((name) => name === transaction).length);
  if (new Set(times).size > 1) return `X1 transaction ${transaction} counts in one partition`;
  const isFine = told === 'unknown' || times[0] === (told === 'committed' ? 1 : 0);
  return isFine ? undefined : `X3 transaction ${transaction} is ${told}, and counts ${times[0]} times`;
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
  let wrong: string | undefined;
  for (const { producerId, producerEpoch: epoch, transaction, end } of entries) {
    const begun = open.get(producerId);
    if (end === undefined) {
      if (begun !== undefined && (begun.epoch !== epoch || begun.names[0] !== transaction))
        wrong ??= `a record of ${transaction} is in the transaction of ${begun.names[0]}`;
      open.set(producerId, { epoch, names: [...(begun?.names ?? []), transaction!] });
    } else {
      open.delete(producerId);
      if (end === 'commit' && begun !== undefined) pushAll(counted, begun.names);
    }
  }
  return { counted, isOpen: open.size > 0, wrong };
}
