import type { Offset } from '@moldau/core';
import type { MetadataLoader } from '@moldau/metadata';
import type { MoldauNode } from '@moldau/server';
import { imageDifference } from './image-difference.ts';

/** R15: the image of a node that loaded a snapshot equals the image that results from replaying the log. */
export class CompleteSnapshots {
  readonly name = 'R15 snapshots hold the whole image';
  compared = 0;
  /**
   * The nodes whose image has not been compared since they started or loaded a snapshot, with the snapshot's end
   * offset.
   */
  readonly #unchecked = new WeakMap<MoldauNode, Offset>();

  join(node: MoldauNode): void {
    this.#unchecked.set(node, 0 as Offset);
    node.quorum.subscribe({ onSnapshot: ({ endOffset }) => void this.#unchecked.set(node, endOffset) });
  }

  /** Compares the node's image with that of `agreed`, which replayed the whole log and loaded no snapshot. */
  inspect(node: MoldauNode, agreed: MetadataLoader): string | undefined {
    const since = this.#unchecked.get(node);
    const { loadedOffset, image } = node.loader;
    if (since === undefined || loadedOffset < since || loadedOffset !== agreed.loadedOffset) return undefined;
    this.#unchecked.delete(node);
    this.compared++;
    const difference = imageDifference(image, agreed.image);
    return difference && `at offset ${loadedOffset} node ${node.identity.nodeId} ${difference}`;
  }
}
