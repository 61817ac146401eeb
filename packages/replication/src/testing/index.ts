export { MemoryLog, MemoryLogs } from './memory-log.ts';
export { ScenarioController, type ScenarioTopic } from './scenario-controller.ts';
export { ScenarioNode, ScenarioWorld } from './scenario-world.ts';
