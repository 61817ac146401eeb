import type { DeadlineScheduler } from '@moldau/core';
import type { RequestContext } from './api-handler.ts';

const PAUSE_MS = 100;
const TIMEOUT_MS = 3000;

/**
 * Calls `attempt`, for an obstacle that usually ends within moments. Its `again` schedules another call and returns
 * true, or returns false when the request should not wait any longer.
 */
export function retryBriefly(
  scheduler: DeadlineScheduler,
  context: Pick<RequestContext, 'guard'>,
  attempt: (again: () => boolean) => void,
): void {
  const end = scheduler.now() + TIMEOUT_MS;
  const again = () => {
    if (scheduler.now() >= end) return false;
    scheduler.after(PAUSE_MS, { expired: context.guard(() => attempt(again)) });
    return true;
  };
  attempt(again);
}
