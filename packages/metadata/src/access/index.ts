export * from './access-rule.ts';
export { authorizeConfigResource, controllerRules, denyConfigChange, type ForwardedName } from './controller-rules.ts';
export { type ConfigChange, newDeadLetterTopic } from './dead-letter-rule.ts';
export { imageAuthorizer } from './image-authorizer.ts';
export { operationNeeded } from './operations-rule.ts';
