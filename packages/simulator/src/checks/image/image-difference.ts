import { type ClusterImage, imageContents } from '@moldau/metadata';

/** Describes an entry that only one of the images has, or returns undefined if they are equal. */
export function imageDifference(known: ClusterImage, agreed: ClusterImage): string | undefined {
  const [own, others] = [imageContents(known), imageContents(agreed)];
  const [alone] = own.difference(others);
  const [missing] = others.difference(own);
  return alone === undefined && missing === undefined ? undefined : `has ${alone}, and lacks ${missing}`;
}
