import type { Failure } from '@moldau/operations/shapes';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { ask, HttpError, type Told, toHttpError } from '../api.ts';
import { visible } from '../format.ts';
import { lost } from '../live.ts';
import type { Word } from '../shell-line.ts';
import { askAllAgain } from '../use-asked.ts';
import { MoldauCommand } from './command.tsx';
import { Dialog } from './dialog.tsx';
import { Field } from './field.tsx';
import { tell } from './notice.tsx';
import { Problem } from './problem.tsx';

const LOOK_EVERY_MS = 1000;

export interface ChangeProps {
  /** The word on the button. */
  readonly action: string;
  /** Makes the change. Resolves to a sentence that says what was done; without one, the form stays for a next step. */
  readonly run: () => Promise<string | undefined>;
  /** Looks whether a change whose answer was lost has been made; or says where the visitor can look. */
  readonly isMade: (() => Promise<boolean>) | string;
  readonly onDone?: (() => void) | undefined;
  /** What is wrong with the form as it stands. */
  readonly fault?: Told | undefined;
  /** False while something is still to be filled in, or to be seen. */
  readonly isReady?: boolean;
  /** What the visitor has to type, for a change that cannot be taken back. */
  readonly confirmation?: string;
  /** The words of the `moldau` command that does the same, and what stands before it. */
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

/** A form that changes the cluster. Its button works only while the change can succeed. */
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

/** A change whose answer is lost may have been made. So the page looks before it lets the visitor try again. */
function useChange({ run, isMade, onDone }: ChangeProps) {
  const [{ isBusy, error }, setState] = useState<{ isBusy: boolean; error?: Told }>({ isBusy: false });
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
    tell(outcome);
    if (isShown.current) onDone?.();
    askAllAgain();
    setTimeout(askAllAgain, LOOK_EVERY_MS); // this node may hear of it a moment after the controller has answered
  };
  const fail = (error: Told) => (isShown.current ? setState({ isBusy: false, error }) : tell(error.what));
  const look = async (what: string, isMade: () => Promise<boolean>) => {
    const why = 'the change may have been made or not';
    setState({ isBusy: true, error: { what, why, do: 'this page looks as soon as the cluster answers' } });
    while (isShown.current) {
      await new Promise((resolve) => setTimeout(resolve, LOOK_EVERY_MS));
      const made = await isMade().catch(() => undefined);
      if (made) return finish('The answer was lost, but the change has been made.');
      if (made === false) return fail({ what: 'The answer was lost, and the change is not there', do: 'try again' });
    }
  };
  const start = async () => {
    setState({ isBusy: true });
    try {
      finish(await run());
    } catch (thrown) {
      const refusal = toHttpError(thrown);
      if (!refusal.isUnsure) fail(refusal);
      else if (typeof isMade !== 'string') await look(refusal.what, isMade);
      else fail({ what: refusal.what, why: 'it may have been done or not', do: isMade });
    }
  };
  return { isBusy, error, start, forget: () => isBusy || setState({ isBusy }) };
}

/** Whether a route names something that is there. */
export async function exists(path: string): Promise<boolean> {
  try {
    await ask('GET', path);
    return true;
  } catch (error) {
    if (toHttpError(error).status === 404) return false;
    throw error;
  }
}

/** Throws the first failure among the rows of an answer, and says how many of them were carried out. */
export function throwFailed(rows: readonly { readonly error?: Failure }[], things: string): void {
  const failed = rows.filter(({ error }) => error !== undefined);
  const first = failed[0]?.error;
  if (first === undefined) return;
  if (rows.length > 1) askAllAgain();
  const share = rows.length > 1 ? `${failed.length} of ${rows.length} ${things} failed: ` : '';
  throw new HttpError(first.code === 'REQUEST_TIMED_OUT' ? 504 : 400, { ...first, what: share + first.what });
}
