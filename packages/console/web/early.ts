// A separate script, so that the node handles the first requests while the browser is still loading the page's code.

/** The same timeout as that of the session request in session.ts. */
const TIMEOUT_MS = 4000;

const paths = ['session', ...(/^#\/topics(?:\?|$)/.test(location.hash) ? ['topics?limit=100'] : [])];

// Skip this if the page loaded first and sent its own requests, or if a token must first be exchanged for a cookie.
if (!Reflect.has(globalThis, 'earlyRequests') && !location.hash.startsWith('#token=')) {
  const requests = paths.map((path) => {
    const response = fetch(`api/v1/${path}`, { signal: AbortSignal.timeout(TIMEOUT_MS) });
    response.catch(() => {}); // the code that uses it handles the error
    return [path, response] as const;
  });
  Reflect.set(globalThis, 'earlyRequests', new Map(requests));
}

export {};
