import type { ComponentChildren } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { visible } from '../format.ts';

interface Props {
  readonly title: string;
  /** Shown beside the title, such as a state or tabs. */
  readonly children?: ComponentChildren;
  /** Buttons, at the right. */
  readonly actions?: ComponentChildren;
}

/** The heading of a page. It also sets the title of the browser tab. */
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
