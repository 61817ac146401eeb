import type { ComponentChildren } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { visible } from '../format.ts';

interface Props {
  readonly title: string;
  /** What stands beside the title: state, tabs. */
  readonly children?: ComponentChildren;
  /** Buttons, at the right. */
  readonly actions?: ComponentChildren;
}

/** The head of a page, and the title of its tab. */
export function Heading({ title, children, actions }: Props) {
  useTitle(title);
  return (
    <div class="heading">
      <h1>{visible(title)}</h1>
      {children}
      {actions && <div class="actions">{actions}</div>}
    </div>
  );
}

export function useTitle(title: string): void {
  useLayoutEffect(() => {
    document.title = `${visible(title)} · Moldau`;
  }, [title]);
}
