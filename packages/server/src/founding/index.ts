// The rules of founding, for the simulator's exhaustive search.
export { describeIdentity } from './discovery-service.ts';
export { chooseIdentity, describeEmpty } from './establish-identity.ts';
export { founderList } from './founder-list.ts';
export { foundingStep } from './founding-rule.ts';
export { isAbandoned } from './seed-watch.ts';
