import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { HttpError, type Told } from '../api.ts';
import { visible } from '../format.ts';
import { session } from '../session.ts';
import type { RequestContext } from '../use-asked.ts';
import { State } from './state.tsx';

/** An answer that comes sooner needs no word. */
const PATIENCE_MS = 400;

/** What happened, why, and what to do. Retry is offered where it can help. */
export function Problem({ error, retry }: { error: Told | undefined; retry?: (() => void) | undefined }) {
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

/** Says what is awaited, and of whom, once that takes a while. */
export function Awaited({ what }: { what: string }) {
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLate(true), PATIENCE_MS);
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
  readonly asked: RequestContext<T>;
  readonly what: string;
  readonly children: (value: T) => ComponentChildren;
}

/** An answer in its place. An error stands above what did load; the band tells of a lost node. */
export function Loaded<T>({ asked: { value, error, retry }, what, children }: LoadedProps<T>) {
  const isTold = value !== undefined && error?.code === 'NO_ANSWER';
  return (
    <>
      {!isTold && <Problem error={error} retry={retry} />}
      {value !== undefined ? children(value) : error === undefined && <Awaited what={what} />}
    </>
  );
}

/** A text of the command line as a sentence. Names and commands keep their small letters, and get no full stop. */
export function sentence(text: string | null | undefined): string {
  if (!text) return '';
  const begun = /^(?!moldau )[a-z]+[ ,:]/.test(text) ? text[0]!.toUpperCase() + text.slice(1) : text;
  return visible(/[.?!…]$|(?:^|: )moldau [^`]*$/.test(begun) ? begun : `${begun}.`, true);
}
