import { useCallback, useEffect, useRef, useState } from 'preact/hooks';

const calm = matchMedia('(prefers-reduced-motion: reduce)');
const CALM_MS = 1000;

/**
 * Returns a function that redraws the component: immediately, or once per second if the user prefers reduced motion.
 */
export function useRedraw(): () => void {
  const [, setDrawn] = useState({});
  const last = useRef<{ at: number; timer?: ReturnType<typeof setTimeout> }>({ at: -CALM_MS });
  useEffect(() => () => clearTimeout(last.current.timer), []);
  return useCallback(() => {
    const draw = () => {
      last.current = { at: performance.now() };
      setDrawn({});
    };
    if (calm.matches) last.current.timer ??= setTimeout(draw, last.current.at + CALM_MS - performance.now());
    else draw();
  }, []);
}
