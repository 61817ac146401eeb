import { expect, test } from 'vitest';
import { runSchemaTask, withRecentResults } from './run-schema-task.ts';

test('a repeated task is not run again, unless its references differ or newer results have displaced it', () => {
  let runs = 0;
  const run = withRecentResults((task) => {
    runs++;
    return runSchemaTask(task);
  });
  const taskOf = (field: string) => ({
    source: {
      schemaType: 'PROTOBUF' as const,
      schema: 'import "a.proto"; message Order { optional Item item = 1; }',
      dependencies: [{ name: 'a.proto', schema: `message Item { optional int32 ${field} = 1; }` }],
    },
  });
  for (const field of ['a', 'a', 'b', 'a']) expect(run(taskOf(field))).toEqual(runSchemaTask(taskOf(field)));
  expect(runs).toBe(2);
  for (const letter of 'abcde') {
    const schema = JSON.stringify({ description: letter.repeat(500_000) });
    run({ source: { schemaType: 'JSON', schema, dependencies: [] } });
  }
  run(taskOf('a'));
  expect(runs).toBe(8);
});
