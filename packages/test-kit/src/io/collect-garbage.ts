export { collectGarbage } from '@moldau/core/collect-garbage';
