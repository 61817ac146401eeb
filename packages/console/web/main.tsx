import { render } from 'preact';
import { toHttpError } from './api.ts';
import { loadFirstTopics } from './pages/topics/first-topics.ts';
import { replaceView, route } from './route.ts';
import { logIn, refreshSession, session, sessionError } from './session.ts';
import { App } from './shell/app.tsx';

/** The link from `moldau console` ends in `#token=…`. The token is exchanged for a cookie and removed from the URL. */
async function enter(): Promise<void> {
  const token = /^#token=(.*)/.exec(location.hash) && new URLSearchParams(location.hash.slice(1)).get('token');
  if (!token) return void (session.peek() ?? refreshSession());
  replaceView('#/');
  try {
    await logIn({ token });
  } catch (error) {
    await refreshSession();
    if (sessionError.peek()?.access !== 'login' && session.peek() === undefined)
      sessionError.value = toHttpError(error);
  }
}

void enter();
if (route.peek().path.join('/') === 'topics') loadFirstTopics();
addEventListener('hashchange', () => route.peek().path[0]?.startsWith('token=') && void enter());
render(<App />, document.body.appendChild(document.createElement('div')));
