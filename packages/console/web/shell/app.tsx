import { useErrorBoundary, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { HttpError } from '../api.ts';
import { clock } from '../format.ts';
import { lost, paused, refusedStream } from '../live.ts';
import { type Page, pages } from '../page-table.ts';
import { Heading } from '../parts/heading.tsx';
import { Notice } from '../parts/notice.tsx';
import { Awaited, Problem } from '../parts/problem.tsx';
import { State } from '../parts/state.tsx';
import { route } from '../route.ts';
import { lookAtSession, may, refusedEntry, session } from '../session.ts';
import { Entry } from './entry.tsx';
import { Top } from './top.tsx';

export function App() {
  if (session.value === undefined)
    return <main>{refusedEntry.value ? <Entry refusal={refusedEntry.value} /> : <Awaited what="the node" />}</main>;
  return (
    <>
      <Top />
      <Band />
      <Content />
      <Notice />
    </>
  );
}

/** Tells why figures stand still. */
function Band() {
  if (lost.value !== undefined)
    return (
      <div class="band" role="alert">
        <State is="bad">Node {session.value?.node} does not answer;</State> last news {clock(lost.value)}. This page
        goes on when it is back; every other node serves it too.
      </div>
    );
  if (refusedStream.value !== undefined)
    return (
      <div class="band">
        <Problem error={refusedStream.value} />
      </div>
    );
  return paused.value ? (
    <div class="band" role="status">
      <State is="warn">Paused.</State>{' '}
      <button type="button" class="plain" onClick={() => (paused.value = false)}>
        Go on
      </button>
    </div>
  ) : null;
}

/** A new view begins at its top, with the focus, so the keyboard goes on from there. */
function Content() {
  const element = useRef<HTMLElement>(null);
  const { path } = route.value;
  const name = path[0] ?? (may('describe') ? '' : 'topics');
  const isFirst = useRef(true);
  useLayoutEffect(() => {
    paused.value = false;
    if (!isFirst.current) scrollTo(0, 0); // it makes the browser lay out the page at once
    const keepsFocus = isFirst.current || element.current!.contains(document.activeElement);
    if (!keepsFocus) element.current!.focus({ preventScroll: true });
    if (!isFirst.current) void lookAtSession(); // its rights may have changed
    isFirst.current = false;
  }, [JSON.stringify(path)]);
  return (
    <main ref={element} tabIndex={-1} class={lost.value === undefined ? undefined : 'stale'}>
      {Object.hasOwn(pages, name) ? <Loader key={name} name={name} /> : <Nowhere />}
    </main>
  );
}

function Loader({ name }: { name: string }) {
  const [fault] = useErrorBoundary((error) => reportError(error));
  const [loaded, setLoaded] = useState<{ page?: Page; hasFailed?: true }>({});
  const atHand = useMemo(() => {
    const page = pages[name]!();
    if (!(page instanceof Promise)) return page;
    page.then(
      (page) => setLoaded({ page }),
      () => setLoaded({ hasFailed: true }),
    );
    return undefined;
  }, []);
  const Shown = atHand ?? loaded.page;
  if (fault !== undefined || loaded.hasFailed) {
    const why = fault ? String(fault) : 'the node does not answer, or runs another version by now';
    return (
      <Problem error={new HttpError(503, { what: 'This page cannot be shown', why })} retry={() => location.reload()} />
    );
  }
  return Shown === undefined ? <Awaited what="the page" /> : <Shown route={route.value} />;
}

function Nowhere() {
  return (
    <>
      <Heading title="No such page" />
      <p>
        The address names no page of the console. Begin at the <a href="#/">first one</a>.
      </p>
    </>
  );
}
