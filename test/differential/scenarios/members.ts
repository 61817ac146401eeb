import type { ApiName, RequestInputOf } from '@moldau/kafka-protocol';
import { type GroupFixture, type GroupKind, INSTANCE } from '../group-fixtures.ts';
import { type Case, type Fixture, withGroup } from '../scenario.ts';

/** The member that a request claims to come from. */
export interface Caller extends GroupFixture {
  readonly groupInstanceId: string | null;
}

type Change = (group: GroupFixture) => Partial<Caller>;

const nonMembers: Readonly<Record<string, Change>> = {
  'an unknown member': () => ({ memberId: 'stranger', epoch: 1 }),
  'an empty member id': () => ({ memberId: '', epoch: -1 }),
  'an empty member id, with an epoch': () => ({ memberId: '', epoch: 1 }),
};

const members: Readonly<Record<string, Change>> = {
  'the member': () => ({}),
  'the member, an epoch ago': ({ epoch }) => ({ epoch: epoch - 1 }),
  'the member, an epoch ahead': ({ epoch }) => ({ epoch: epoch + 1 }),
  'the member without an epoch': () => ({ epoch: -1 }),
  ...nonMembers,
};

const instances: Readonly<Record<string, Change>> = {
  'the member': () => ({ groupInstanceId: INSTANCE }),
  'its instance with another member': () => ({ groupInstanceId: INSTANCE, memberId: 'stranger' }),
  'its instance without a member': () => ({ groupInstanceId: INSTANCE, memberId: '' }),
  'an unknown instance': () => ({ groupInstanceId: 'another' }),
  'the member, without its instance': () => ({}),
};

const callers: Readonly<Partial<Record<GroupKind, Readonly<Record<string, Change>>>>> = {
  unknown: nonMembers,
  offsets: nonMembers,
  classic: members,
  consumer: members,
  static: instances,
};

/** Returns a case for each valid and invalid caller. `staticSince` is the first version with static membership. */
export function byEveryCaller<Name extends ApiName>(
  staticSince: number,
  build: (caller: Caller, fixture: Fixture<Name>) => RequestInputOf<Name>,
): Record<string, Omit<Case<Name>, 'what'>> {
  const cases = Object.entries(callers).flatMap(([kind, changes]) =>
    Object.entries(changes).map(([caller, change]) => {
      const buildForCaller = (fixture: Fixture<Name>) => {
        return build({ ...fixture.group, groupInstanceId: null, ...change(fixture.group) }, fixture);
      };
      const from = kind === 'static' ? staticSince : 0;
      return [`${caller} in a group: ${kind}`, withGroup(kind as GroupKind, buildForCaller, from)] as const;
    }),
  );
  return Object.fromEntries(cases);
}
