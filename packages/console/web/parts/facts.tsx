import type { ComponentChildren } from 'preact';

export type Fact = readonly [name: string, value: ComponentChildren];

/** A row of labeled values. */
export function Facts({ facts, isLarge }: { facts: readonly (Fact | false)[]; isLarge?: boolean }) {
  return (
    <dl class={isLarge ? 'facts large' : 'facts'}>
      {facts.map(
        (fact) =>
          fact && (
            <div key={fact[0]}>
              <dt>{fact[0]}</dt>
              <dd>{fact[1]}</dd>
            </div>
          ),
      )}
    </dl>
  );
}
