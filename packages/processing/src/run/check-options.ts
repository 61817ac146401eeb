import { checkSignal, isTopic } from '@moldau/client/internal';
import { checkOptions, invalidConfig } from '@moldau/core';
import type { ProcessingOptions, TopologyRunOptions } from '../run-contract.ts';
import { checkIntegers, checkProducerOptions, checkTexts } from '../runtime/argument-checks.ts';
import { type StatusSettings, statusSettingsOf } from '../runtime/status-options.ts';
import type { Plan } from '../topology/plan.ts';

export const processingOptions = { deadLetterTopic: true, idleMs: 'number', dropSteps: true } as const;

export interface CheckedOptions {
  readonly deadLetterTopic: string | undefined;
  readonly idleMs: number;
  readonly dropSteps: readonly string[];
}

export type CheckedRunOptions = Omit<TopologyRunOptions, keyof CheckedOptions | 'status'> &
  CheckedOptions & { readonly commitIntervalMs: number; readonly status: StatusSettings };

/** Applies the defaults. Throws INVALID_CONFIG for an invalid option. */
export function checkProcessingOptions(plan: Plan, options: ProcessingOptions, call: string): CheckedOptions {
  const { idleMs = 10_000, dropSteps = [], deadLetterTopic: given = plan.deadLetterTopic } = options;
  const deadLetterTopic = isTopic(given) ? given.name : given;
  checkTexts({ deadLetterTopic }, call);
  if (plan.sources.some(({ topic }) => topic.name === deadLetterTopic) || plan.isInternal(deadLetterTopic ?? ''))
    throw invalidConfig(`deadLetterTopic '${deadLetterTopic}' is an input or an internal topic`, 'name another topic');
  if (idleMs !== Number.POSITIVE_INFINITY) checkIntegers({ idleMs }, 1, call);
  if (!Array.isArray(dropSteps) || dropSteps.some((name) => typeof name !== 'string'))
    throw invalidConfig(`the \`dropSteps\` of ${call}`, "pass a list of names, such as ['per-minute']");
  const kept = plan.stepsOf('stateful', 'receive').find(({ name }) => dropSteps.includes(name));
  if (kept !== undefined)
    throw invalidConfig(`dropSteps names ${kept.label}, which the topology still has`, 'remove or rename the step');
  return { deadLetterTopic, idleMs, dropSteps };
}

export function checkRunOptions(plan: Plan, options: TopologyRunOptions): CheckedRunOptions {
  checkOptions(options, {
    ...processingOptions,
    stateDir: true,
    instanceId: true,
    commitIntervalMs: 'number',
    replicationFactor: 'number',
    acceptDataLoss: true,
    producer: true,
    status: true,
    signal: true,
  });
  checkSignal(options, 'run()');
  const { stateDir, instanceId, commitIntervalMs = 100, replicationFactor = 1, producer = {} } = options;
  checkTexts({ stateDir, instanceId }, 'run()');
  checkIntegers({ commitIntervalMs, replicationFactor }, 1, 'run()');
  checkProducerOptions(producer, 'run()');
  if (typeof (options.acceptDataLoss ?? false) !== 'boolean')
    throw invalidConfig('the `acceptDataLoss` of run()', 'pass true or false, without quotes');
  const [stateful] = plan.stepsOf('stateful');
  if (stateful !== undefined && stateDir === undefined)
    throw invalidConfig(`${stateful.label} needs a directory for its state`, "pass stateDir: 'state' to run()");
  const status = statusSettingsOf(options.status, 'run()');
  return { ...options, ...checkProcessingOptions(plan, options, 'run()'), commitIntervalMs, status };
}
