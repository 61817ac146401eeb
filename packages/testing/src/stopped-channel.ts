/** The diagnostics channel that gets each TestCluster when it has stopped. */
export const STOPPED_CHANNEL = 'moldau:testing:stopped';
