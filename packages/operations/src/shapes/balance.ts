import type { BalancerDescription } from '@moldau/client';

type Explained<Item> = Item & { readonly sentence: string };

/** The output of `moldau balance --json`: the state of the balancer, with a sentence for every move and wait. */
export interface BalanceReport
  extends Pick<BalancerDescription, 'mode' | 'bytesLeft' | 'blockedPartitions' | 'pinnedPartitions'> {
  readonly summary: string;
  readonly moves: readonly Explained<BalancerDescription['moves'][number]>[];
  readonly waits: readonly Explained<BalancerDescription['waits'][number]>[];
  readonly endedMoves: readonly Explained<BalancerDescription['endedMoves'][number]>[];
}
