export type { ControllerEffect, Decision } from './decision.ts';
export { type ControllerOptions, QuorumController } from './quorum-controller.ts';
export type { AdminName, CallName, ControllerCalls, ControllerInput } from './runtime/controller-calls.ts';
export { ControllerHost, type ControllerHostOptions, type ControllerHostPorts } from './runtime/controller-host.ts';
export { controllerServices } from './runtime/controller-services.ts';
