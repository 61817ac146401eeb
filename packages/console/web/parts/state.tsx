import type { ComponentChildren } from 'preact';

export type Tone = 'good' | 'warn' | 'bad';

const shapes = { good: '●', warn: '▲', bad: '✕' };

/** State is a word and a shape, never a colour alone. Without a tone it is the word. */
export function State({ is, children }: { is: Tone | undefined; children?: ComponentChildren }) {
  if (is === undefined) return <>{children}</>;
  return (
    <span class={`state ${is}`}>
      <span class="shape" aria-hidden="true" data-shape={shapes[is]} />
      {children}
    </span>
  );
}
