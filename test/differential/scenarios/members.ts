import type { ApiName, RequestInputOf } from '@moldau/kafka-protocol';
import { about, type Question, type Stage } from '../scenario.ts';
import { type GroupKind, INSTANCE, type StagedGroup } from '../staged-groups.ts';

/** The member that a request claims to come from. */
export interface Caller extends StagedGroup {
  readonly groupInstanceId: string | null;
}

type Change = (group: StagedGroup) => Partial<Caller>;

const strangers: Readonly<Record<string, Change>> = {
  'an unknown member': () => ({ memberId: 'stranger', epoch: 1 }),
  nobody: () => ({ memberId: '', epoch: -1 }),
  'nobody, with an epoch': () => ({ memberId: '', epoch: 1 }),
};

const members: Readonly<Record<string, Change>> = {
  'the member': () => ({}),
  'the member, an epoch ago': ({ epoch }) => ({ epoch: epoch - 1 }),
  'the member, an epoch ahead': ({ epoch }) => ({ epoch: epoch + 1 }),
  'the member without an epoch': () => ({ epoch: -1 }),
  ...strangers,
};

const instances: Readonly<Record<string, Change>> = {
  'the member': () => ({ groupInstanceId: INSTANCE }),
  'its instance with another member': () => ({ groupInstanceId: INSTANCE, memberId: 'stranger' }),
  'its instance without a member': () => ({ groupInstanceId: INSTANCE, memberId: '' }),
  'an unknown instance': () => ({ groupInstanceId: 'another' }),
  'the member, without its instance': () => ({}),
};

const callers: Readonly<Partial<Record<GroupKind, Readonly<Record<string, Change>>>>> = {
  unknown: strangers,
  offsets: strangers,
  classic: members,
  consumer: members,
  static: instances,
};

/** Returns a case for each valid and invalid caller. `staticSince` is the first version with static membership. */
export function byEverybody<Name extends ApiName>(
  staticSince: number,
  ask: (caller: Caller, stage: Stage<Name>) => RequestInputOf<Name>,
): Record<string, Omit<Question<Name>, 'what'>> {
  const questions = Object.entries(callers).flatMap(([kind, changes]) =>
    Object.entries(changes).map(([who, change]) => {
      const asked = (stage: Stage<Name>) => {
        return ask({ ...stage.group, groupInstanceId: null, ...change(stage.group) }, stage);
      };
      const from = kind === 'static' ? staticSince : 0;
      return [`${who} of a group: ${kind}`, about(kind as GroupKind, asked, from)] as const;
    }),
  );
  return Object.fromEntries(questions);
}
