import type { TransactionVersion } from '@moldau/coordinator';
import { type ErrorCode, Errors, errorInfo, NO_PRODUCER, type ProducerId } from '@moldau/core';
import type { CoordinatorRequest, Message, ResponseMessage } from './transaction-messages.ts';

/** One transaction over both partitions, as its producer intends it. */
export interface Plan {
  readonly version: TransactionVersion;
  readonly commits: boolean;
  /** The transaction writes no records. */
  readonly isEmpty?: true;
}

/** The result that the producer saw. It is `unknown` if the producer was fenced before the response arrived. */
export type Outcome = 'committed' | 'aborted' | 'unknown';

type Stage = 'begin' | 'announce' | 'first' | 'second' | 'end' | 'over';

/** The immutable state of a producer. */
export interface Client {
  readonly name: 'a' | 'b';
  readonly plans: readonly Plan[];
  readonly stage: Stage;
  readonly producerId: ProducerId;
  readonly producerEpoch: number;
  /** The next sequence number of each partition. */
  readonly sequences: readonly [number, number];
  readonly coordinator: number;
  /** Whether the producer awaits the response to request `number`. */
  readonly inFlight: boolean;
  /** The last request failed or timed out, so the producer lets all other participants act before it retries. */
  readonly isBackingOff: boolean;
  readonly number: number;
  /** The transaction can no longer be committed. */
  readonly hasFailed: boolean;
  /** An EndTxn request without a response may still be in flight. */
  readonly isInDoubt: boolean;
  readonly outcomes: readonly Outcome[];
  /** The transactions that it aborted because a produce request timed out. */
  readonly gaveUp: readonly number[];
}

/** Request numbers wrap around at this value, which exceeds the number of requests that can be delayed at once. */
const NUMBERS = 64;
const fencing: readonly ErrorCode[] = [
  Errors.PRODUCER_FENCED,
  Errors.INVALID_PRODUCER_EPOCH,
  Errors.INVALID_PRODUCER_ID_MAPPING,
];

export function newClient(name: Client['name'], plans: readonly Plan[], coordinator: number): Client {
  const identity = { producerId: NO_PRODUCER, producerEpoch: -1, sequences: [0, 0] } as const;
  const nothing = {
    inFlight: false,
    isBackingOff: false,
    number: 0,
    hasFailed: false,
    isInDoubt: false,
    outcomes: [],
    gaveUp: [],
  };
  return { name, plans, stage: 'begin', ...identity, coordinator, ...nothing };
}

/** Returns the producer's next request, which may be a retry. */
export function nextRequest(client: Client): { readonly client: Client; readonly message: Message } {
  const { name: from, stage, producerId, producerEpoch, plans, outcomes, coordinator: to } = client;
  const number = (client.number + 1) % NUMBERS;
  const { version, commits } = plans[outcomes.length]!;
  const next = { ...client, number, inFlight: true };
  const identity = { producerId, producerEpoch };
  const toCoordinator = (request: CoordinatorRequest) => ({
    client: next,
    message: { kind: 'request', from, to, number, request } as const,
  });
  if (stage === 'begin') return toCoordinator({ type: 'initProducerId', ...identity });
  if (stage === 'announce') return toCoordinator({ type: 'addPartitions', ...identity, partitions: [0, 1], version });
  if (stage === 'end')
    return toCoordinator({ type: 'endTransaction', ...identity, committed: commits && !client.hasFailed, version });
  const partition = stage === 'first' ? 0 : 1;
  const record = { partition, sequence: client.sequences[partition], transaction: `${from}${outcomes.length}` };
  return { client: next, message: { kind: 'produced', from, number, ...identity, ...record, version } };
}

/** Applies a response. A response to an abandoned request is ignored. */
export function handleResponse(
  client: Client,
  { number, errorCode, producerId, producerEpoch }: ResponseMessage,
  newest: number,
): Client {
  if (!client.inFlight || number !== client.number) return client;
  const { stage } = client;
  const isProduce = stage === 'first' || stage === 'second';
  const idle = { ...client, inFlight: false, isBackingOff: false };
  if (errorCode === Errors.NONE) return succeed(idle, { producerId, producerEpoch });
  if (errorCode === Errors.NOT_COORDINATOR) return giveUp({ ...idle, coordinator: newest });
  if (errorInfo(errorCode).retriable)
    return isProduce || errorCode === Errors.CONCURRENT_TRANSACTIONS ? { ...idle, isBackingOff: true } : giveUp(idle);
  if (isProduce) return { ...idle, stage: 'end', hasFailed: true };
  if (stage === 'end' && errorCode === Errors.TRANSACTION_ABORTABLE) return { ...idle, hasFailed: true };
  if (!fencing.includes(errorCode) && stage !== 'end') return { ...idle, stage: 'end', hasFailed: true };
  return {
    ...idle,
    stage: 'over',
    outcomes: stage === 'end' ? [...client.outcomes, outcomeWithoutResponse(client)] : client.outcomes,
  };
}

/** Times out the current request. After a produce request the transaction is aborted; any other request is retried. */
export function giveUp(client: Client): Client {
  const { stage, outcomes, gaveUp } = client;
  if (stage === 'first' || stage === 'second')
    return { ...client, inFlight: false, stage: 'end', hasFailed: true, gaveUp: [...gaveUp, outcomes.length] };
  return { ...client, inFlight: false, isBackingOff: true, isInDoubt: client.isInDoubt || stage === 'end' };
}

export function isDone({ stage }: Client): boolean {
  return stage === 'over';
}

function succeed(
  client: Client,
  { producerId, producerEpoch }: { producerId: ProducerId; producerEpoch: number },
): Client {
  const { stage, plans, outcomes, sequences, hasFailed } = client;
  const plan = plans[outcomes.length]!;
  if (stage === 'begin') {
    const identity = { producerId, producerEpoch, sequences: [0, 0] } as const;
    return { ...client, ...identity, isInDoubt: false, stage: beginningOf(plan) };
  }
  if (stage === 'announce') return { ...client, stage: 'first' };
  if (stage === 'first') return { ...client, stage: 'second', sequences: [sequences[0] + 1, sequences[1]] };
  if (stage === 'second') return { ...client, stage: 'end', sequences: [sequences[0], sequences[1] + 1] };
  const extended = [...outcomes, plan.commits && !hasFailed ? 'committed' : 'aborted'] as const;
  const next = plans[extended.length];
  const ended = { ...client, outcomes: extended, hasFailed: false };
  if (next === undefined) return { ...ended, stage: 'over' };
  // Version 2 bumps the epoch with each transaction, which fences late requests. No InitProducerId is needed.
  if (plan.version === 2) {
    const identity = { producerId, producerEpoch, sequences: [0, 0] } as const;
    return { ...ended, ...identity, isInDoubt: false, stage: beginningOf(next) };
  }
  if (client.isInDoubt || hasFailed) return { ...ended, stage: 'begin' };
  return { ...ended, stage: beginningOf(next) };
}

function beginningOf({ version, isEmpty }: Plan): Stage {
  if (isEmpty) return 'end';
  return version === 1 ? 'announce' : 'first';
}

function outcomeWithoutResponse({ plans, outcomes, hasFailed, isInDoubt }: Client): Outcome {
  return plans[outcomes.length]!.commits && !hasFailed && isInDoubt ? 'unknown' : 'aborted';
}
