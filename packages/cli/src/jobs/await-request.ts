import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster } from '@moldau/client';
import { MoldauError } from '@moldau/core';
import { isApplied, type JobRequest } from '@moldau/operations';
import { connectOptions } from '../client/connect-options.ts';
import { type Arguments, jsonOption } from '../command.ts';
import { printJson, printLine, printNotice } from '../terminal/print.ts';

const POLL_MS = 100;

export const requestOptions = {
  ...connectOptions,
  timeout: { type: 'string', default: '5s', describe: 'How long to wait until the scheduler has applied the request' },
  ...jsonOption,
} as const;

export type RequestArguments = Arguments<typeof requestOptions, { readonly name: string; readonly id: string }>;

/** Prints whether the scheduler has applied the request in time. The request remains valid if it has not. */
export async function awaitRequest(
  cluster: Cluster,
  action: 'cancel' | 'run',
  request: JobRequest,
  { name, id, json, timeoutMs }: RequestArguments & { readonly timeoutMs: number },
): Promise<void> {
  let applied = false;
  try {
    for (const deadline = performance.now() + timeoutMs; !applied && performance.now() < deadline;) {
      await sleep(POLL_MS);
      applied = await isApplied(cluster, name, request);
    }
  } catch (error) {
    if (!(error instanceof MoldauError)) throw error;
    printNotice(`warning: the scheduler's progress is unknown: ${error.message}`);
  }
  if (json) printJson({ id, ...request, state: applied ? 'applied' : 'requested' });
  else if (applied) printLine(`the scheduler '${name}' has applied the request to ${action} '${id}'`);
  else printLine(`requested to ${action} '${id}'; the scheduler '${name}' has not confirmed it yet`);
}
