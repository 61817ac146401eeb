// What the server, the command line and the simulator use of the console.

export { type Decision, decisionsIn } from './events/decision.ts';
export { agreedOn, nodeFrame, nodesInFrame } from './glass/compose-frame.ts';
export { partitionStory } from './glass/partition-story.ts';
export { checkRequest, parseHost, type RequestHead, SECURITY_HEADERS, tooLarge } from './request-checks.ts';
export * from './shapes/events.ts';
export * from './shapes/faults.ts';
export * from './shapes/glass.ts';
export * from './shapes/recording.ts';
