import { useErrorBoundary, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { HttpError } from '../api.ts';
import { clock } from '../format.ts';
import { lost, paused, streamError } from '../live.ts';
import { type Page, pages } from '../page-table.ts';
import { Heading } from '../parts/heading.tsx';
import { Notice } from '../parts/notice.tsx';
import { Loading, Problem } from '../parts/problem.tsx';
import { State } from '../parts/state.tsx';
import { route } from '../route.ts';
import { may, refreshSession, session, sessionError } from '../session.ts';
import { Entry } from './entry.tsx';
import { Top } from './top.tsx';

export function App() {
  if (session.value === undefined)
    return <main>{sessionError.value ? <Entry httpError={sessionError.value} /> : <Loading what="the node" />}</main>;
  return (
    <>
      <Top />
      <Banner />
      <Content />
      <Notice />
    </>
  );
}

/** A banner that explains why the page is not updating. */
function Banner() {
  if (lost.value !== undefined)
    return (
      <div class="band" role="alert">
        <State is="bad">Node {session.value?.node} does not respond;</State> last update {clock(lost.value)}. This page
        resumes when the node is back. Every other node also serves the console.
      </div>
    );
  if (streamError.value !== undefined)
    return (
      <div class="band">
        <Problem error={streamError.value} />
      </div>
    );
  return paused.value ? (
    <div class="band" role="status">
      <State is="warn">Paused.</State>{' '}
      <button type="button" class="plain" onClick={() => (paused.value = false)}>
        Resume
      </button>
    </div>
  ) : null;
}

/** A new view scrolls to the top and takes the focus, so that keyboard navigation starts there. */
function Content() {
  const element = useRef<HTMLElement>(null);
  const { path } = route.value;
  const name = path[0] ?? (may('describe') ? '' : 'topics');
  const isFirst = useRef(true);
  useLayoutEffect(() => {
    paused.value = false;
    if (!isFirst.current) scrollTo(0, 0); // skipped at first, because it forces a layout
    const keepsFocus = isFirst.current || element.current!.contains(document.activeElement);
    if (!keepsFocus) element.current!.focus({ preventScroll: true });
    if (!isFirst.current) void refreshSession(); // permissions may have changed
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
    const why = fault ? String(fault) : 'the node does not respond, or it now runs another version';
    return (
      <Problem error={new HttpError(503, { what: 'This page cannot be shown', why })} retry={() => location.reload()} />
    );
  }
  return Shown === undefined ? <Loading what="the page" /> : <Shown route={route.value} />;
}

function Nowhere() {
  return (
    <>
      <Heading title="No such page" />
      <p>
        This URL is not a page of the console. Go to the <a href="#/">start page</a>.
      </p>
    </>
  );
}
