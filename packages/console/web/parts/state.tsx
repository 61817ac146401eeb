import type { ComponentChildren } from 'preact';

export type Tone = 'good' | 'warn' | 'bad';

const shapes = { good: '●', warn: '▲', bad: '✕' };

/** Shows a state as text and a shape, never by color alone. Without a tone it is plain text. */
export function State({ is, children }: { is: Tone | undefined; children?: ComponentChildren }) {
  if (is === undefined) return <>{children}</>;
  return (
    <span class={`state ${is}`}>
      <span class="shape" aria-hidden="true" data-shape={shapes[is]} />
      {children}
    </span>
  );
}
