/** Memoizes one value per node, created on first use. One process may run several nodes. */
export function perNode<Node extends object, Kept>(make: (node: Node) => Kept): (node: Node) => Kept {
  const kept = new WeakMap<Node, Kept>();
  return (node) => {
    if (!kept.has(node)) kept.set(node, make(node));
    return kept.get(node)!;
  };
}
