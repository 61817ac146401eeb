export { httpRequiresAuthentication, nodeListeners } from './listeners.ts';
export { MoldauNode, type NodeEndpoint, type NodeOptions } from './node.ts';
export { type Outlet, RegionSender, RegionTraffic } from './region-sender.ts';
export { watchedState } from './watch/watched-state.ts';
