import { render } from 'preact';
import { toHttpError } from './api.ts';
import { askFirstTopics } from './pages/topics/first-topics.ts';
import { replaceView, route } from './route.ts';
import { logIn, lookAtSession, refusedEntry, session } from './session.ts';
import { App } from './shell/app.tsx';

/** The link of `moldau console` ends in `#token=…`. The token is traded for a cookie and leaves the address. */
async function enter(): Promise<void> {
  const token = /^#token=(.*)/.exec(location.hash) && new URLSearchParams(location.hash.slice(1)).get('token');
  if (!token) return void (session.peek() ?? lookAtSession());
  replaceView('#/');
  try {
    await logIn({ token });
  } catch (error) {
    await lookAtSession();
    if (refusedEntry.peek()?.access !== 'login' && session.peek() === undefined)
      refusedEntry.value = toHttpError(error);
  }
}

void enter();
if (route.peek().path.join('/') === 'topics') askFirstTopics();
addEventListener('hashchange', () => route.peek().path[0]?.startsWith('token=') && void enter());
render(<App />, document.body.appendChild(document.createElement('div')));
