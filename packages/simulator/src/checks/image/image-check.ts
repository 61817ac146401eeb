import type { ClusterImage, ImageDelta } from '@moldau/metadata';

/** An invariant of the committed metadata. */
export interface ImageCheck {
  readonly name: string;
  /** The number of comparisons made. */
  readonly compared: number;
  /** Called after each committed batch. Returns a description of the violation, if there is one. */
  changed(image: ClusterImage, delta: ImageDelta): string | undefined;
}
