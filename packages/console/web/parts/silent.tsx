import { State } from './state.tsx';

/** Warns that a list is incomplete because nodes did not respond. */
export function Silent({ nodes, things }: { nodes: readonly number[] | undefined; things: string }) {
  if (!nodes?.length) return null;
  return (
    <p>
      <State is="warn">No response from node {nodes.join(', ')}.</State> The {things} of these nodes are missing from
      this list.
    </p>
  );
}
