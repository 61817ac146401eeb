import { NamePattern } from '@moldau/core';
import { connectCluster } from '../client/connect-options.ts';
import { printLine } from '../terminal/print.ts';
import { usage } from './kafka-options.ts';
import type { Action, Tool } from './tool.ts';

const CHANGE_OPTIONS = ['if-not-exists', 'if-exists', 'partitions', 'replication-factor', 'config'];

export const topicsTool: Tool = {
  flags: ['create', 'list', 'describe', 'alter', 'delete', 'if-not-exists', 'if-exists', 'exclude-internal'],
  values: ['topic', 'partitions', 'replication-factor', 'config'],
  translate(given) {
    const action = given.action(
      {
        create: ['topic', 'partitions', 'replication-factor', 'config', 'if-not-exists'],
        list: ['topic', 'exclude-internal'],
        describe: ['topic', 'exclude-internal', 'if-exists'],
        alter: ['topic', 'partitions'],
        delete: ['topic', 'if-exists'],
      },
      {
        list: CHANGE_OPTIONS,
        describe: CHANGE_OPTIONS,
        create: ['exclude-internal'],
        alter: ['exclude-internal'],
        delete: ['exclude-internal'],
      },
    );
    const topic = given.value('topic');
    const internal = !given.has('exclude-internal');
    if (action === 'list')
      return topic ? listMatching(topic, internal) : ['topics', action, ...(internal ? ['--internal'] : [])];
    if (action === 'describe') return ['topics', action, ...(topic === undefined ? [] : [topic])];
    // bounded: option names
    const options = given.same(...CHANGE_OPTIONS);
    return ['topics', action, given.required('topic'), ...options];
  },
};

/** Kafka's `--topic` is a regular expression, in which a comma separates alternatives. */
function listMatching(topic: string, internal: boolean): Action {
  const pattern = patternOf(topic);
  return async (connection) => {
    await using cluster = await connectCluster(connection);
    const { topics } = await cluster.admin.metadata({ internal });
    for (const name of topics.map(({ name }) => name).sort()) if (pattern.matches(name)) printLine(name);
  };
}

function patternOf(topic: string): Pick<NamePattern, 'matches'> {
  const source = topic.replaceAll(' ', '').replaceAll(',', '|');
  try {
    return new NamePattern(source);
  } catch {
    // Java also has lookaheads and backreferences, which only RegExp can match.
  }
  try {
    const pattern = new RegExp(`^(?:${source})$`);
    return { matches: (name) => pattern.test(name) };
  } catch {
    throw usage(`--topic ${topic}: give a name or a regular expression, such as 'web.*'`);
  }
}
