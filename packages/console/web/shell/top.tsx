import type { Finding } from '@moldau/operations/shapes';
import { useEffect, useRef, useState } from 'preact/hooks';
import { toHttpError } from '../api.ts';
import { counted, visible } from '../format.ts';
import { useKey } from '../keyboard.ts';
import { lost } from '../live.ts';
import { notify } from '../parts/notice.tsx';
import { State } from '../parts/state.tsx';
import { type Tab, Tabs } from '../parts/tabs.tsx';
import { href, route } from '../route.ts';
import { logOut, may, session } from '../session.ts';
import { useLive } from '../use-live.ts';
import { Find } from './find.tsx';
import { KeyList, useCommonKeys } from './keys.tsx';
import { openSections } from './sections.ts';
import { switchTheme, theme } from './theme.ts';

/** Screen readers announce a new finding at most once in this interval. */
const ANNOUNCE_MS = 10_000;

export function Top() {
  const [open, setOpen] = useState<'find' | 'keys'>();
  useKey('/', () => setOpen('find'));
  useKey('?', () => setOpen('keys'));
  useCommonKeys();
  const { principal, access, readOnly } = session.value!;
  const user = (readOnly ? 'read-only, ' : '') + visible(principal);
  const otherTheme = theme.value === 'dark' ? 'Light' : 'Dark';
  return (
    <header class="top">
      <div>
        <a class="brand" href="#/">
          moldau
        </a>
        <Tabs label="Pages" tabs={pageTabs()} />
        <div class="actions">
          {may('describe') && <Health />}
          <button type="button" class="plain" onClick={() => setOpen('find')}>
            Find <kbd class="roomy">/</kbd>
          </button>
          <button
            type="button"
            class="plain roomy"
            aria-label="Shortcuts"
            title="Shortcuts"
            onClick={() => setOpen('keys')}
          >
            <kbd>?</kbd>
          </button>
          <button
            type="button"
            class="plain"
            aria-label={otherTheme}
            title={`${otherTheme} theme`}
            onClick={switchTheme}
          >
            ◐
          </button>
          <span class="principal quiet roomy" title={user}>
            {user}
          </span>
          {['login', 'token'].includes(access) && (
            <button
              type="button"
              class="plain"
              onClick={() => logOut().catch((error) => notify(toHttpError(error).what))}
            >
              Log out
            </button>
          )}
        </div>
      </div>
      {open === 'find' && <Find onClose={() => setOpen(undefined)} />}
      {open === 'keys' && <KeyList onClose={() => setOpen(undefined)} />}
    </header>
  );
}

/** An explanation in parentheses becomes a badge, which a narrow bar hides. */
function pageTabs(): Tab[] {
  const here = route.value.path[0] ?? openSections()[0]!.path;
  return openSections().map(({ name: full, path }) => {
    const [name = full, badge] = full.split(/ (?=\()/);
    return { name, badge, href: href([path]), isOpen: path === here };
  });
}

function Health() {
  const findings = useLive('cluster').value?.[0]?.findings;
  const announcement = useNewFinding(findings);
  return (
    <span class="health">
      {findings !== undefined && lost.value === undefined && (
        <State is={findings[0]?.severity ?? 'good'}>
          {findings.length === 0 ? 'Healthy' : counted(findings.length, 'finding')}
        </State>
      )}
      <span class="unseen" aria-live="polite">
        {announcement}
      </span>
    </span>
  );
}

/** Returns the text of the latest finding of a kind that was not present before. */
function useNewFinding(findings: readonly Finding[] | undefined): string {
  const [announcement, setAnnouncement] = useState({ text: '', at: 0 });
  const known = useRef<readonly Finding[]>(undefined);
  useEffect(() => {
    if (findings === undefined) return;
    known.current ??= findings;
    const fresh = findings.find(({ finding }) => !known.current!.some((old) => old.finding === finding));
    const announce = () => {
      known.current = findings;
      if (fresh !== undefined) setAnnouncement({ text: fresh.what, at: Date.now() });
    };
    const timer = setTimeout(announce, fresh === undefined ? 0 : announcement.at + ANNOUNCE_MS - Date.now());
    return () => clearTimeout(timer);
  }, [findings]);
  return visible(announcement.text);
}
