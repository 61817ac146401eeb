import { useState } from 'preact/hooks';
import { type HttpError, toHttpError } from '../api.ts';
import { Field } from '../parts/field.tsx';
import { Heading } from '../parts/heading.tsx';
import { Problem } from '../parts/problem.tsx';
import { logIn, refreshSession } from '../session.ts';

/** The page for a user without a session. */
export function Entry({ httpError }: { httpError: HttpError }) {
  return (
    <div class="entry">
      <Heading title={httpError.access === 'login' ? 'Log in to Moldau' : 'Moldau'} />
      {httpError.access === 'login' ? <Login /> : <Problem error={httpError} retry={refreshSession} />}
    </div>
  );
}

function Login() {
  const [username, setUsername] = useState('');
  const [password, setPassword] = useState('');
  const [token, setToken] = useState<string>();
  const [error, setError] = useState<HttpError>();
  const submit = (event: Event) => {
    event.preventDefault();
    setError(undefined);
    logIn(token === undefined ? { username, password } : { token }).catch((error) => setError(toHttpError(error)));
  };
  return (
    <form onSubmit={submit}>
      {token === undefined ? (
        <>
          <Field label="name" value={username} onChange={setUsername} autocomplete="username" required />
          <Field
            label="password"
            type="password"
            value={password}
            onChange={setPassword}
            autocomplete="current-password"
            required
          />
        </>
      ) : (
        <Field label="token" type="password" value={token} onChange={setToken} required />
      )}
      <Problem error={error} />
      <div class="toolbar even">
        <button type="submit" class="primary">
          Log in
        </button>
        <button type="button" class="plain" onClick={() => setToken(token === undefined ? '' : undefined)}>
          {token === undefined ? 'With a token' : 'With a password'}
        </button>
      </div>
    </form>
  );
}
