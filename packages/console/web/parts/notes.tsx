import { visible } from '../format.ts';

/** A list of sentences that explain a table. Each appears once. */
export function Notes({ label, notes }: { label: string; notes: readonly string[] }) {
  if (notes.length === 0) return null;
  return (
    <ul class="notes" aria-label={label}>
      {[...new Set(notes)].map((note) => (
        <li key={note}>{visible(note)}</li>
      ))}
    </ul>
  );
}
