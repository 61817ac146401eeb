import { wordsOf } from '@moldau/core';
import { connectOptions } from '../client/connect-options.ts';
import { type Arguments, jsonOption } from '../command.ts';
import { CommandFailure } from '../command-failure.ts';

/** The options of the commands that change the state of mirror topics. */
export const selectionOptions = {
  ...connectOptions,
  all: { type: 'boolean', default: false, describe: 'All topics of the mirror that are not promoted' },
  ...jsonOption,
} as const;

export const selectionPositionals = {
  name: 'The name of the mirror',
  topics: 'Topics, by their names in this cluster',
};

export interface SelectionWords {
  readonly name: string;
  readonly topics?: readonly string[];
}

/** Returns the named topics, or undefined for `--all`. */
export function selectedTopics(args: Arguments<typeof selectionOptions, SelectionWords>): string[] | undefined {
  const topics = namedTopics(args);
  if ((topics !== undefined) === args.all) throw new CommandFailure('usage', 'either name the topics or give --all');
  return topics;
}

/** Returns undefined if no topic is named. Names may also be separated by commas. */
export function namedTopics({ topics = [] }: SelectionWords): string[] | undefined {
  return topics.length === 0 ? undefined : wordsOf(topics);
}

/** Reports which topics a command has changed. */
export function changedLine(verb: string, topics: readonly string[]): string {
  return topics.length === 0 ? 'the mirror has no topic that is not promoted' : `${verb} ${topics.join(', ')}`;
}
