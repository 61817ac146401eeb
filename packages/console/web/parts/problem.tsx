import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { type ErrorText, HttpError } from '../api.ts';
import { visible } from '../format.ts';
import { session } from '../session.ts';
import type { QueryResult } from '../use-query.ts';
import { State } from './state.tsx';

/** The loading message appears only after this delay, so that it does not flash for fast responses. */
const DELAY_MS = 400;

/** Shows what failed, why, and what to do. Retry is offered only if it can help. */
export function Problem({ error, retry }: { error: ErrorText | undefined; retry?: (() => void) | undefined }) {
  if (error === undefined) return null;
  const mayPass = !(error instanceof HttpError) || error.mayPass;
  return (
    <div class="problem" role="alert">
      <State is="bad">{sentence(error.what)}</State> {sentence(error.why)} {sentence(error.do)}{' '}
      {retry && mayPass && (
        <button type="button" onClick={retry}>
          Retry
        </button>
      )}
    </div>
  );
}

/** Shows what is loading and from which node, after a short delay. */
export function Loading({ what }: { what: string }) {
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLate(true), DELAY_MS);
    return () => clearTimeout(timer);
  }, []);
  const node = session.value?.node;
  return (
    <p class="quiet awaited" role="status">
      {isLate && `Waiting for ${what}${node === undefined ? '' : ` from node ${node}`}…`}
    </p>
  );
}

interface LoadedProps<T> {
  readonly result: QueryResult<T>;
  readonly what: string;
  readonly children: (value: T) => ComponentChildren;
}

/**
 * Renders a query's result, with any error above it. If the node stops responding, the last result stays without an
 * error, because the page's banner reports that.
 */
export function Loaded<T>({ result: { value, error, retry }, what, children }: LoadedProps<T>) {
  const isInBanner = value !== undefined && error?.code === 'NO_RESPONSE';
  return (
    <>
      {!isInBanner && <Problem error={error} retry={retry} />}
      {value !== undefined ? children(value) : error === undefined && <Loading what={what} />}
    </>
  );
}

/** Turns a CLI message into a sentence. Names and commands keep their case and get no period. */
export function sentence(text: string | null | undefined): string {
  if (!text) return '';
  const begun = /^(?!moldau )(?:[a-z]+|under-replicated)[ ,:]/.test(text)
    ? text[0]!.toUpperCase() + text.slice(1)
    : text;
  return visible(/[.?!…]$|(?:^|: )moldau [^`]*$/.test(begun) ? begun : `${begun}.`, true);
}
