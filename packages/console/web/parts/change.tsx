import type { Failure } from '@moldau/operations/shapes';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { callApi, type ErrorText, HttpError, toHttpError } from '../api.ts';
import { visible } from '../format.ts';
import { lost } from '../live.ts';
import type { Word } from '../shell-line.ts';
import { refreshAll } from '../use-query.ts';
import { MoldauCommand } from './command.tsx';
import { Dialog } from './dialog.tsx';
import { Field } from './field.tsx';
import { notify } from './notice.tsx';
import { Problem } from './problem.tsx';

const LOOK_EVERY_MS = 1000;

export interface ChangeProps {
  /** The label of the submit button. */
  readonly action: string;
  /** Applies the change. Resolves to a success message, or to undefined if the form stays open for another step. */
  readonly run: () => Promise<string | undefined>;
  /**
   * Checks whether a change was applied after its response was lost. A string explains how the user can check instead.
   */
  readonly isMade: (() => Promise<boolean>) | string;
  readonly onDone?: (() => void) | undefined;
  /** The form's current validation error. */
  readonly fault?: ErrorText | undefined;
  /** False while input or a preview is still missing. */
  readonly isReady?: boolean;
  /** The text that the user must type to confirm an irreversible change. */
  readonly confirmation?: string | undefined;
  /** The arguments of the equivalent `moldau` command. `pipe` is the shell text that precedes it. */
  readonly command?: readonly Word[] | undefined;
  readonly pipe?: string | undefined;
  readonly children?: ComponentChildren;
}

export function ChangeDialog({ title, onClose, ...change }: ChangeProps & { title: string; onClose: () => void }) {
  const onDone = () => {
    onClose();
    change.onDone?.();
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <Change {...change} onDone={onDone} />
    </Dialog>
  );
}

/** A form that changes the cluster. Its button is enabled only while the change can succeed. */
export function Change(props: ChangeProps) {
  const { action, fault, isReady = true, confirmation, command, pipe, children } = props;
  const [typed, setTyped] = useState('');
  const { isBusy, error, start, forget } = useChange(props);
  const isConfirmed = confirmation === undefined || typed === visible(confirmation);
  const mayStart = isReady && isConfirmed && fault === undefined && !isBusy && lost.value === undefined;
  const submit = (event: Event) => {
    event.preventDefault();
    if (mayStart) void start();
  };
  return (
    <form onSubmit={submit} onInput={forget} aria-busy={isBusy}>
      {children}
      {confirmation !== undefined && (
        <Field label={`type ${visible(confirmation)} to confirm`} value={typed} onChange={setTyped} isMono />
      )}
      <Problem error={error ?? fault} />
      {command && <MoldauCommand words={command} before={pipe} />}
      <div class="buttons">
        <button type="submit" class={confirmation ? 'primary danger' : 'primary'} aria-disabled={!mayStart}>
          {action}
        </button>
      </div>
    </form>
  );
}

/** A change whose response was lost may have been applied, so the page checks before it allows a retry. */
function useChange({ run, isMade, onDone }: ChangeProps) {
  const [{ isBusy, error }, setState] = useState<{ isBusy: boolean; error?: ErrorText }>({ isBusy: false });
  const isShown = useRef(true);
  useEffect(
    () => () => {
      isShown.current = false;
    },
    [],
  );
  const finish = (outcome: string | undefined) => {
    setState({ isBusy: false });
    if (outcome === undefined) return;
    notify(outcome);
    if (isShown.current) onDone?.();
    refreshAll();
    setTimeout(refreshAll, LOOK_EVERY_MS); // the node's metadata may not show the change yet
  };
  const fail = (error: ErrorText) => (isShown.current ? setState({ isBusy: false, error }) : notify(error.what));
  const look = async (what: string, isMade: () => Promise<boolean>) => {
    const why = 'the change may or may not have been applied';
    setState({ isBusy: true, error: { what, why, do: 'this page will check as soon as the cluster responds' } });
    while (isShown.current) {
      await new Promise((resolve) => setTimeout(resolve, LOOK_EVERY_MS));
      const made = await isMade().catch(() => undefined);
      if (made) return finish('The response was lost, but the change was applied.');
      if (made === false)
        return fail({ what: 'The response was lost, and the change was not applied', do: 'try again' });
    }
  };
  const start = async () => {
    setState({ isBusy: true });
    try {
      finish(await run());
    } catch (thrown) {
      const httpError = toHttpError(thrown);
      if (!httpError.isUnsure) fail(httpError);
      else if (typeof isMade !== 'string') await look(httpError.what, isMade);
      else fail({ what: httpError.what, why: 'the change may or may not have been applied', do: isMade });
    }
  };
  return { isBusy, error, start, forget: () => isBusy || setState({ isBusy }) };
}

/** Whether the resource at an API path exists. */
export async function exists(path: string): Promise<boolean> {
  try {
    await callApi('GET', path);
    return true;
  } catch (error) {
    if (toHttpError(error).status === 404) return false;
    throw error;
  }
}

/** Throws the first error among the rows of a response, with the number of rows that failed. */
export function throwFailed(rows: readonly { readonly error?: Failure }[], things: string): void {
  const failed = rows.filter(({ error }) => error !== undefined);
  const first = failed[0]?.error;
  if (first === undefined) return;
  if (rows.length > 1) refreshAll();
  const share = rows.length > 1 ? `${failed.length} of ${rows.length} ${things} failed: ` : '';
  throw new HttpError(first.code === 'REQUEST_TIMED_OUT' ? 504 : 400, { ...first, what: share + first.what });
}
