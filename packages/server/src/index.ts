export { supportsOperations, UNSTABLE_FEATURES_SETTING } from '@moldau/metadata';
export { httpRequiresAuthentication, nodeListeners } from './listeners.ts';
export { MoldauNode } from './node.ts';
export type { NodeEndpoint, NodeOptions } from './node-options.ts';
export { type Outlet, RegionSender, RegionTraffic } from './region-sender.ts';
export { watchedState } from './watch/watched-state.ts';
