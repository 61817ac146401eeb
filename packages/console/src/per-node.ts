/** Something that each node has once, made when it is first wanted. One process may hold several nodes. */
export function perNode<Node extends object, Kept>(make: (node: Node) => Kept): (node: Node) => Kept {
  const kept = new WeakMap<Node, Kept>();
  return (node) => {
    if (!kept.has(node)) kept.set(node, make(node));
    return kept.get(node)!;
  };
}
