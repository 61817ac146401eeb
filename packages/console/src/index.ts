// What the server, the command line and the simulator use of the console.

export { type Decision, decisionsIn } from './events/decision.ts';
export { agreedOn, nodeFrame, nodesInFrame } from './glass/compose-frame.ts';
export { partitionStory } from './glass/partition-story.ts';
export { calledAs, type Guarded, guard, SAFETY_HEADERS, tooLarge } from './guard.ts';
export * from './shapes/events.ts';
export * from './shapes/faults.ts';
export * from './shapes/film.ts';
export * from './shapes/glass.ts';
