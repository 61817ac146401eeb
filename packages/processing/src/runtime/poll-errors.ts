import { MoldauError } from '@moldau/client';
import { mayPass, type Retrying } from './retry.ts';

/** Handles the error of a member's poll. Returns whether a partition may have stopped, and throws if the run must end. */
export function needsSeek(error: unknown, instanceId: string | undefined, reporter: Retrying['reporter']): boolean {
  const name = error instanceof MoldauError && error.error;
  // Each new coordinator renews the session of a dead predecessor. A live one leaves at its next commit.
  if (name === 'UNRELEASED_INSTANCE_ID') {
    const hint = 'the run waits for that member to leave; give each process its own instanceId';
    reporter?.stalled(new MoldauError(name, `the instanceId '${instanceId}'`, { hint }), []);
    return false;
  }
  if (name === 'CORRUPT_MESSAGE' || (name !== 'OFFSET_OUT_OF_RANGE' && !mayPass(error))) throw error;
  return true;
}
