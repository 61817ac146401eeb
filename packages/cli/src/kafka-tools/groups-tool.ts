import { runAndReport } from '../main.ts';
import { optionWords, usage } from './kafka-options.ts';
import { type Action, connectionWords, type Tool } from './tool.ts';

const TARGET_FLAGS = ['to-earliest', 'to-latest', 'to-current'];
const TARGET_VALUES = ['to-offset', 'shift-by', 'to-datetime', 'by-duration', 'from-file'];
const RESET_OPTIONS = ['topic', 'all-topics', ...TARGET_FLAGS, ...TARGET_VALUES, 'execute'];

export const groupsTool: Tool = {
  flags: [
    ...['list', 'describe', 'delete', 'reset-offsets', 'delete-offsets', 'members', 'offsets'],
    ...['all-topics', ...TARGET_FLAGS, 'execute', 'dry-run'],
  ],
  values: ['group', 'topic', ...TARGET_VALUES],
  translate(given) {
    const action = given.action(
      {
        list: [],
        describe: ['group', 'members', 'offsets'],
        delete: ['group', 'execute'],
        'reset-offsets': ['group', ...RESET_OPTIONS, 'dry-run'],
        'delete-offsets': ['group', 'topic', 'execute'],
      },
      {
        list: ['group', 'members', 'offsets', ...RESET_OPTIONS, 'dry-run'],
        describe: ['dry-run'],
        delete: ['members', 'offsets', 'all-topics'],
        'reset-offsets': ['offsets'],
        'delete-offsets': ['offsets'],
      },
    );
    given.rejectTogether('dry-run', 'execute');
    given.drop('all-topics', 'topic');
    given.drop('offsets', 'members');
    if (action === 'list') return ['groups', action];
    if (action === 'delete-offsets') return ['groups', action, given.required('group'), ...given.same('topic')];
    const [group, ...others] = new Set(given.all('group'));
    if (group === undefined) throw usage('--group is missing');
    if (action === 'delete') return ['groups', action, group, ...others];
    if (action === 'describe') {
      const lineOf = (name: string) => ['groups', action, name, ...given.same('members')];
      return others.length === 0 ? lineOf(group) : inTurn([group, ...others].map(lineOf));
    }
    // bounded: option names
    const options = given.same(...RESET_OPTIONS);
    return ['groups', action, group, ...others.flatMap((other) => optionWords('and-group', other)), ...options];
  },
};

/** Runs every command line, and resolves to the first exit code that is not 0. */
function inTurn(lines: readonly (readonly string[])[]): Action {
  return async (connection) => {
    const exitCodes: number[] = [];
    for (const words of lines) exitCodes.push(await runAndReport([...words, ...connectionWords(connection)]));
    return exitCodes.find((code) => code !== 0);
  };
}
