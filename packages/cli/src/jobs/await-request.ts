import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster } from '@moldau/client';
import { MoldauError } from '@moldau/core';
import { isApplied, type JobRequest, type RunOutcome } from '@moldau/operations';
import { connectOptions } from '../client/connect-options.ts';
import { type Arguments, jsonOption } from '../command.ts';
import { CommandFailure } from '../command-failure.ts';
import { printJson, printLine, printNotice } from '../terminal/print.ts';

const POLL_MS = 100;

export const requestOptions = {
  ...connectOptions,
  timeout: { type: 'string', default: '5s', describe: 'How long to wait until the scheduler has applied the request' },
  ...jsonOption,
} as const;

export type RequestArguments = Arguments<typeof requestOptions, { readonly name: string; readonly id: string }>;

export type Outcome = RunOutcome | 'absent';

/**
 * Prints the outcome if the scheduler applies the request in time. The request remains valid if it does not. Throws a
 * CommandFailure if the scheduler has ignored it.
 */
export async function awaitRequest(
  cluster: Cluster,
  action: 'cancel' | 'run',
  request: JobRequest,
  { name, id, json, timeoutMs }: RequestArguments & { readonly timeoutMs: number },
  findOutcome: () => Outcome | Promise<Outcome>,
): Promise<void> {
  let state: Outcome | 'requested' = 'requested';
  try {
    for (const deadline = performance.now() + timeoutMs; state === 'requested' && performance.now() < deadline;) {
      await sleep(POLL_MS);
      if (await isApplied(cluster, name, request)) state = await findOutcome();
    }
  } catch (error) {
    if (!(error instanceof MoldauError || error instanceof CommandFailure)) throw error;
    printNotice(`warning: the scheduler's progress is unknown: ${error.message}`);
  }
  const fate =
    action === 'run' ? 'run or became a dead letter, unless it was canceled' : 'canceled, unless it fell due';
  const text = {
    requested: `requested to ${action} '${id}'; the scheduler '${name}' has not confirmed it yet`,
    unknown: `the scheduler '${name}' has read the request to ${action} '${id}'; its effect is unknown`,
    absent: `the scheduler '${name}' has read the request, but had stored no job '${id}' when it was sent`,
    removed: `the job '${id}' is no longer waiting; it was ${fate} first`,
    due: `the job '${id}' is due; the scheduler '${name}' has written it, or does so unless a later request replaces it first`,
    ignored: `the job '${id}' was not run; check with moldau jobs get whether it was rescheduled or canceled meanwhile`,
  }[state];
  if (json) printJson({ id, ...request, state });
  if (state === 'ignored') throw new CommandFailure('failed', text);
  if (!json) printLine(text);
}
