import type { Topic } from '@moldau/client';
import { checkOptions } from '@moldau/core';
import { checkFunction } from '../runtime/argument-checks.ts';
import { checkChoice, checkTopic } from './check-arguments.ts';
import type { InputStep } from './step.ts';
import type { InputOptions } from './stream-contract.ts';

/** Checks the arguments of `stream` or `joinTable`, and returns the step that reads their topic. */
export function inputStep(kind: InputStep['kind'], topic: Topic, options: InputOptions<never>): InputStep {
  checkTopic(topic, kind === 'stream' ? 'stream()' : 'joinTable()');
  checkOptions(options, { time: true, from: true });
  const { time, from = 'beginning' } = options;
  const label = `${kind} '${topic.name}'`;
  if (time !== undefined) checkFunction(time, `\`time\` of ${label}`);
  checkChoice('from', from, ['beginning', 'end'], label);
  return { kind, label, parents: [], topic, time, from, isPurged: false };
}
