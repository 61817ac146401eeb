import { useEffect, useRef, useState } from 'preact/hooks';
import type { Fault, FaultState } from '../../../src/shapes/faults.ts';
import { callApi, type HttpError, toHttpError } from '../../api.ts';
import { isHidden } from '../../live.ts';

const EVERY_MS = 250;

export interface Faults {
  /** Undefined if this console cannot inject faults, and until the first response. */
  readonly state: FaultState | undefined;
  /** Why the last fault was rejected. */
  readonly error: HttpError | undefined;
  /** The faults whose requests are in flight. */
  readonly underWay: readonly Fault['fault'][];
  /** Resolves to whether the fault was applied. */
  cause(fault: Fault): Promise<boolean>;
}

/**
 * Polls and injects the faults of `moldau up`. Polling continues while no node responds, so that Start stays available.
 */
export function useFaults(areThere: boolean, onNews: (state: FaultState) => void): Faults {
  const held = useRef<{ state?: FaultState; caused: number; onNews?: typeof onNews }>({ caused: 0 }).current;
  held.onNews = onNews;
  const [error, setError] = useState<HttpError>();
  const [underWay, setUnderWay] = useState<readonly Fault[]>([]);
  const hear = (state: FaultState) => {
    held.state = state;
    held.onNews?.(state);
  };
  useEffect(() => {
    if (!areThere || isHidden.value) return;
    const ended = new AbortController();
    const look = async () => {
      const { caused } = held;
      const state = await callApi<FaultState>('GET', 'faults', undefined, ended.signal).catch(() => undefined);
      if (ended.signal.aborted) return;
      if (state !== undefined && caused === held.caused) hear(state); // a poll that overlapped a fault may be stale
      timer = setTimeout(look, EVERY_MS);
    };
    let timer = setTimeout(look);
    return () => {
      ended.abort();
      clearTimeout(timer);
    };
  }, [areThere, isHidden.value]);
  const cause = async (fault: Fault) => {
    if (underWay.some((other) => JSON.stringify(other) === JSON.stringify(fault))) return false;
    setError(undefined);
    setUnderWay((others) => [...others, fault]);
    try {
      hear(await callApi<FaultState>('POST', 'faults', fault));
      return true;
    } catch (error) {
      setError(toHttpError(error));
      return false;
    } finally {
      held.caused++;
      setUnderWay((all) => all.filter((other) => other !== fault));
    }
  };
  return { state: areThere ? held.state : undefined, error, underWay: underWay.map(({ fault }) => fault), cause };
}
