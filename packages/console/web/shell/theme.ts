import { computed, effect, signal } from '@preact/signals';
import { recall, remember } from '../memory.ts';

const darkSystem = matchMedia('(prefers-color-scheme: dark)');
const ofSystem = signal(darkSystem.matches ? 'dark' : 'light');
const chosen = signal(recall('theme'));

export const theme = computed(() => chosen.value ?? ofSystem.value);

/** Toggles between light and dark. If the result is the system's theme, the page follows the system again. */
export function switchTheme(): void {
  const other = theme.value === 'dark' ? 'light' : 'dark';
  chosen.value = other === ofSystem.value ? undefined : other;
  remember('theme', chosen.value);
}

darkSystem.addEventListener('change', ({ matches }) => {
  ofSystem.value = matches ? 'dark' : 'light';
});

effect(() => {
  document.documentElement.dataset.theme = theme.value;
});
