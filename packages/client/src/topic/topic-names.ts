import { isTopic, type Topic } from './topic.ts';

/** The fields of an argument that may name topics, or list objects that do. */
const TOPIC_FIELDS = [
  'topic',
  'topics',
  'to',
  'name',
  'resourceName',
  'deadLetterTopic',
  'partitions',
  'assignments',
  'unpin',
] as const;

/** The argument `Given`, in which a typed topic may stand for each name of a topic. */
export type OrTopic<Given> = Given extends string
  ? Given | Topic
  : Given extends readonly (infer Item)[]
    ? readonly OrTopic<Item>[]
    : Given extends object
      ? { [Field in keyof Given]: Field extends TopicField ? OrTopic<Given[Field]> : Given[Field] }
      : Given;

type TopicField = (typeof TOPIC_FIELDS)[number];

/** Returns the argument with names in place of its typed topics. It leaves a malformed one to the caller's checks. */
export function withNames<Given>(given: NoInfer<OrTopic<Given>>): Given {
  return replaceTopics(given) as Given;
}

/** Whatever has no typed topic is returned itself, since it may be an instance of a class. */
function replaceTopics(given: unknown): unknown {
  if (typeof given !== 'object' || given === null) return given;
  if (isTopic(given)) return given.name;
  if (Array.isArray(given) || given instanceof Set) {
    const items = [...given];
    const named = items.map(replaceTopics);
    return named.some((item, index) => item !== items[index]) ? named : given;
  }
  let result = given as Readonly<Record<string, unknown>>;
  for (const field of TOPIC_FIELDS) {
    const value = result[field];
    const named = replaceTopics(value);
    if (!Object.is(named, value)) result = { ...result, [field]: named };
  }
  return result;
}
