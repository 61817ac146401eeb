// A script of its own: the node works on the first questions while the browser still reads the page's code.

/** As in session.ts. */
const PATIENCE_MS = 4000;

const paths = ['session', ...(/^#\/topics(?:\?|$)/.test(location.hash) ? ['topics?limit=100'] : [])];

// The page may have begun first, and has asked by itself then. A token has to be traded before anything is answered.
if (!Reflect.has(globalThis, 'askedEarly') && !location.hash.startsWith('#token=')) {
  const asked = paths.map((path) => {
    const response = fetch(`api/v1/${path}`, { signal: AbortSignal.timeout(PATIENCE_MS) });
    response.catch(() => {}); // whoever takes it hears
    return [path, response] as const;
  });
  Reflect.set(globalThis, 'askedEarly', new Map(asked));
}

export {};
