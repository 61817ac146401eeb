import type { Ports, Uuid } from '@moldau/core';
import { hasOperations, type MetadataLoader } from '@moldau/metadata';
import { identityChange, type NodeIdentity, storedIdentity } from './node-identity.ts';

/**
 * The identity of a running node. When the image reaches level 1 of `operations.version`, this marks the directory and
 * stores the quorum id that the migration has committed (R26).
 */
export class LiveIdentity {
  #current: NodeIdentity;

  constructor(loader: Pick<MetadataLoader, 'listen'>, { state, halt }: Pick<Ports, 'state' | 'halt'>) {
    this.#current = storedIdentity(state)!;
    if (this.isMarked()) return;
    const stop = loader.listen((image) => {
      // A stored id is never replaced, because the log of a recovered cluster begins with an earlier one.
      const quorumId = storedIdentity(state)!.quorumId ?? (image.quorum?.id as Uuid | undefined);
      if (!hasOperations(image) || quorumId === undefined) return;
      stop();
      state.write(identityChange(state, { quorumId, operationsVersion: 1 }), (error) => {
        if (error)
          halt(`the identity of this node cannot be stored: ${error.message}; check the disk, then start it again`);
        this.#current = { ...this.#current, quorumId, operationsVersion: 1 };
      });
    });
  }

  /** The identity as far as it is durable. */
  get current(): NodeIdentity {
    return this.#current;
  }

  quorumId(): Uuid | undefined {
    return this.#current.quorumId;
  }

  /** Whether level 1 and the quorum id are durable, so that no older version can open the directory any more. */
  isMarked(): boolean {
    return this.#current.operationsVersion !== undefined && this.#current.quorumId !== undefined;
  }
}
