import type { ComponentChildren } from 'preact';

export interface Tab {
  readonly name: string;
  readonly href: string;
  readonly isOpen: boolean;
  readonly badge?: ComponentChildren;
}

/** Each tab is a link, so that its URL can be shared. */
export function Tabs({ label, tabs }: { label: string; tabs: readonly (Tab | false)[] }) {
  return (
    <nav class="tabs" aria-label={label}>
      {tabs.map(
        (tab) =>
          tab && (
            <a key={tab.name} href={tab.href} aria-current={tab.isOpen ? 'page' : undefined}>
              {tab.name}
              {tab.badge !== undefined && <span class="quiet"> {tab.badge}</span>}
            </a>
          ),
      )}
    </nav>
  );
}
