import { Errors, type NodeId, type Offset, type Uuid } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { commitChange, commitRecord, recordedQuorum } from '../testing/dynamic-quorum.ts';
import { type HarnessNode, QuorumHarness } from '../testing/quorum-harness.ts';

type Four = [HarnessNode, HarnessNode, HarnessNode, HarnessNode];

const add = ({ key }: HarnessNode) => ({ type: 'add', key }) as const;
const remove = ({ key }: HarnessNode) => ({ type: 'remove', key }) as const;

describe('the first VotersRecord (R26)', () => {
  test('it gives the static voters their keys and addresses', () => {
    const quorum = recordedQuorum({ voters: 3, observers: 1 });
    const voters = quorum.nodes.slice(0, 3).map(({ key, address }) => ({ ...key, address }));
    for (const node of quorum.nodes) expect(node.replica!.voters().voters).toEqual(voters);
    expect(quorum.leader.changeVoters({ type: 'record' })?.kind).toBe('unchanged');
  });

  test.each([0, 2])('it waits until voter %i has marked its directory, and so does every other change', (id) => {
    const quorum = new QuorumHarness({ voters: 3, calm: true, dynamic: true });
    const late = quorum.nodes[id]!;
    late.acceptsVoterRecords = false;
    quorum.start();
    quorum.run(2_000);
    const problem = quorum.leader!.changeVoters({ type: 'record' });
    expect(problem).toMatchObject({ kind: 'not-migrated', reason: expect.stringContaining(`node ${id}`) });
    expect(quorum.leader!.changeVoters(remove(late))?.kind).toBe('static-quorum');
    late.acceptsVoterRecords = true;
    commitChange(quorum, { type: 'record' });
  });

  test('an older version fetches before it, and is rejected afterwards', () => {
    const quorum = new QuorumHarness({ voters: 1, observers: 1, calm: true, dynamic: true });
    const older = quorum.nodes[1]!;
    older.isDynamic = false;
    quorum.start();
    quorum.until(() => older.highWatermark === 1, 1_000);
    commitChange(quorum, { type: 'record' });
    quorum.run(100);
    commitRecord(quorum);
    quorum.run(3_000);
    expect(older.log.endOffset).toBeLessThan(quorum.committedOffset);
  });
});

describe('one change at a time (R17)', () => {
  test('one voter becomes three, which then survive the loss of the first', () => {
    const quorum = recordedQuorum({ voters: 1, observers: 2 });
    for (const node of quorum.nodes.slice(1)) commitChange(quorum, add(node));
    quorum.run(100);
    quorum.leader.crash();
    commitRecord(quorum);
    expect(quorum.leader.replica!.voters().ids).toEqual([0, 1, 2]);
  });

  test('a change waits for the commit of the previous one, and of the epoch', () => {
    const quorum = recordedQuorum({ voters: 4 });
    const [first, , third, fourth] = quorum.nodes as Four;
    expect(first.changeVoters(remove(fourth))).toBeUndefined();
    expect(first.changeVoters(remove(third))?.kind).toBe('change-uncommitted');
    quorum.run(100);
    first.crash();
    quorum.until(() => quorum.leader !== undefined, 3_000);
    expect(quorum.leader.changeVoters(remove(first))?.kind).toBe('epoch-uncommitted');
  });

  test('an impossible change is rejected with the error of Kafka, and nothing is appended', () => {
    const quorum = recordedQuorum({ voters: 1, observers: 1 });
    const [leader, observer] = quorum.nodes as Four;
    const { endOffset } = leader.log;
    const otherDisk = { id: leader.id, directoryId: 'other' as Uuid };
    expect(leader.changeVoters(add(leader))?.error).toBe(Errors.DUPLICATE_VOTER);
    expect(leader.changeVoters({ type: 'add', key: otherDisk })?.reason).toContain('remove that voter first');
    expect(leader.changeVoters({ type: 'remove', key: otherDisk })?.error).toBe(Errors.VOTER_NOT_FOUND);
    expect(leader.changeVoters(remove(observer))?.error).toBe(Errors.VOTER_NOT_FOUND);
    expect(leader.changeVoters(remove(leader))?.kind).toBe('last-voter');
    expect(leader.changeVoters({ type: 'update', key: leader.key })?.kind).toBe('unchanged');
    expect(leader.changeVoters({ type: 'add', key: { ...otherDisk, id: 9 as NodeId } })?.kind).toBe('not-caught-up');
    expect(observer.changeVoters(add(observer))?.error).toBe(Errors.NOT_LEADER_OR_FOLLOWER);
    expect(leader.log.endOffset).toBe(endOffset);
  });
});

describe('the voter set follows the log (R16)', () => {
  test('a set applies from its append, survives a restart, and is undone by truncation', () => {
    const quorum = recordedQuorum({ voters: 3 });
    const [first, , third] = quorum.nodes as Four;
    quorum.isolate(first);
    first.changeVoters(remove(third));
    quorum.run(50);
    first.crash();
    first.start();
    expect(first.replica!.voters().ids).toEqual([0, 1]);
    commitRecord(quorum);
    quorum.heal();
    quorum.until(() => first.highWatermark === quorum.committedOffset, 10_000);
    expect(first.replica!.voters().ids).toEqual([0, 1, 2]);
  });

  test('a snapshot holds the set at its end, not a newer one that may be truncated', () => {
    const quorum = recordedQuorum({ voters: 3 });
    const [first, , third] = quorum.nodes as Four;
    quorum.isolate(first);
    first.changeVoters(remove(third));
    first.takeSnapshot();
    quorum.run(50);
    first.log.deleteBefore(first.highWatermark);
    first.crash();
    first.start();
    commitRecord(quorum);
    quorum.heal();
    quorum.until(() => first.highWatermark === quorum.committedOffset, 10_000);
    expect(first.replica!.voters().ids).toEqual([0, 1, 2]);
  });

  test('a node that receives a snapshot takes the set from it', () => {
    const quorum = recordedQuorum({ voters: 3, observers: 1 });
    const [leader, , third, late] = quorum.nodes as Four;
    late.crash();
    commitChange(quorum, remove(third));
    for (let snapshot = 0; snapshot < 2; snapshot++) {
      commitRecord(quorum);
      leader.takeSnapshot();
      quorum.run(100);
    }
    late.start();
    quorum.until(() => late.highWatermark === quorum.committedOffset, 3_000);
    expect([late.log.startOffset > 0, late.replica!.voters().ids]).toEqual([true, [0, 1]]);
  });
});

describe('elections during a change', () => {
  test('a new voter votes before it has the record that adds it (R18)', () => {
    const quorum = recordedQuorum({ voters: 1, observers: 1 });
    const [first, second] = quorum.nodes as Four;
    quorum.run(100);
    quorum.isolate(first);
    expect(first.changeVoters(add(second))).toBeUndefined();
    quorum.run(50);
    first.crash();
    quorum.heal();
    first.start();
    expect(second.replica!.own().isVoter).toBe(false);
    commitRecord(quorum);
  });

  test('a removed node that alone has its removal leads until that is committed (R19)', () => {
    const quorum = recordedQuorum({ voters: 4 });
    const [first, second, third, fourth] = quorum.nodes as Four;
    for (const node of [second, third]) quorum.cut(first, node);
    first.changeVoters(remove(fourth));
    quorum.until(() => fourth.log.flushedOffset === first.log.endOffset, 100);
    first.crash();
    expect(fourth.replica!.own()).toMatchObject({ isVoter: false, mayLead: true });
    quorum.until(() => quorum.leader === fourth, 10_000);
    quorum.until(() => quorum.leader === second || quorum.leader === third, 1_000);
    expect(fourth.replica!.own().mayLead).toBe(false);
    commitRecord(quorum);
  });

  test('an observer whose newer log blocks every candidate leads until the voters have that log (R27)', () => {
    const quorum = recordedQuorum({ voters: 3, observers: 1 });
    const [first, second, third, observer] = quorum.nodes as Four;
    quorum.run(100);
    quorum.isolate(first);
    expect(first.changeVoters(add(observer))).toBeUndefined();
    quorum.run(50);
    first.crash();
    quorum.heal();
    observer.crash();
    observer.start();
    quorum.until(() => second.leads !== undefined || third.leads !== undefined, 5_000);
    const [leader, behind] = second.leads === undefined ? [third, second] : [second, third];
    quorum.cut(leader, behind);
    quorum.until(() => observer.log.lastEpoch === leader.leads, 5_000);
    leader.crash();
    first.start();
    // The first node needs the observer's vote, and the other voter needs that of the first. Both have older logs.
    expect(behind.log.endOffset).toBeLessThan(first.log.endOffset);
    quorum.until(() => quorum.leader === observer, 10_000);
    quorum.until(() => observer.leads === undefined, 1_000);
    commitRecord(quorum);
    expect(first.replica!.voters().ids).toEqual([0, 1, 2]);
  });

  test('a leader that removes itself commits only with a majority of the others (R19)', () => {
    const quorum = recordedQuorum({ voters: 3 });
    const [first, , third] = quorum.nodes as Four;
    const before = quorum.committedOffset;
    quorum.isolate(third);
    first.changeVoters(remove(first));
    expect(first.replica!.status().observers.map(({ id }) => id)).toEqual([0]);
    quorum.until(() => first.leads === undefined, 1_100, 'check-quorum ends its leadership');
    expect(quorum.committedOffset).toBe(before);
  });

  test('a leader hands over to a voter other than the avoided one', () => {
    const quorum = recordedQuorum({ voters: 3 });
    const [first, second, third] = quorum.nodes as Four;
    quorum.run(100);
    first.replica!.resign([second.id]);
    quorum.until(() => quorum.leader !== undefined, 100);
    expect(quorum.leader).toBe(third);
  });
});

describe('voters count by key (R20)', () => {
  test('a wiped node neither commits, nor keeps a leader alive, nor votes', () => {
    const quorum = recordedQuorum({ voters: 3 });
    const [first, second, third] = quorum.nodes as Four;
    const before = quorum.committedOffset;
    second.crash();
    third.replaceDisk();
    third.seeds = [first.address];
    third.start();
    const offset = first.append(1)!;
    quorum.until(() => third.log.flushedOffset > offset, 500);
    const { voters, observers } = first.replica!.status();
    expect([voters[2]!.directoryId, observers[0]!.directoryId]).toEqual(['disk-2', third.directoryId]);
    quorum.run(1_100);
    expect(quorum.leader).toBeUndefined();
    quorum.run(10_000);
    expect([first.replica!.status().epoch, quorum.committedOffset]).toEqual([1, before]);
  });

  test('a voter that has lost its vote with its disk does not elect a second leader', () => {
    const quorum = recordedQuorum({ voters: 3 });
    const [first, second, third] = quorum.nodes as Four;
    quorum.isolate(first);
    quorum.until(() => first.leads === undefined && (second.leads ?? third.leads) !== undefined, 5_000);
    const [elected, voter] = second.leads === undefined ? [third, second] : [second, third];
    quorum.heal();
    quorum.isolate(elected);
    voter.replaceDisk();
    voter.seeds = [first.address];
    voter.start();
    quorum.run(20_000);
    expect([first.leads, first.replica!.status().epoch]).toEqual([undefined, 1]);
  });

  test('a wiped voter is replaced by its new key', () => {
    const quorum = recordedQuorum({ voters: 3 });
    const [first, , third] = quorum.nodes as Four;
    const removal = remove(third);
    third.replaceDisk();
    third.start();
    commitChange(quorum, removal);
    third.seeds = [first.address];
    commitChange(quorum, add(third));
    first.crash();
    commitRecord(quorum);
  });

  test('a leader that was alone resigns when its second voter is gone', () => {
    const quorum = recordedQuorum({ voters: 1, observers: 1 });
    const [first, second] = quorum.nodes as Four;
    commitChange(quorum, add(second));
    second.crash();
    quorum.until(() => first.leads === undefined, 1_100);
  });
});

describe('promotion (R21)', () => {
  test('an observer that fetches but cannot be reached at its address is not promoted', () => {
    const quorum = recordedQuorum({ voters: 1, observers: 2 });
    const [leader, observer, other] = quorum.nodes as Four;
    for (const address of ['nowhere', other.address]) {
      observer.crash();
      observer.advertised = address;
      observer.start();
      quorum.run(2_000);
      expect(leader.changeVoters(add(observer))).toMatchObject({
        kind: 'unreachable',
        reason: expect.stringContaining(address),
      });
    }
  });

  test('an observer that is behind is not promoted', () => {
    const quorum = recordedQuorum({ voters: 1, observers: 1 });
    const [leader, observer] = quorum.nodes as Four;
    observer.replaceDisk();
    for (let value = 0; value < 2_000; value++) leader.append(value);
    observer.start();
    quorum.until(() => observer.log.endOffset > (500 as Offset), 1_000);
    expect(leader.changeVoters(add(observer))?.reason).toContain('has not caught up');
    commitChange(quorum, add(observer));
  });

  test('a voter that has just returned with another directory does not count as fetching', () => {
    const quorum = recordedQuorum({ voters: 3 });
    const [leader, second, third] = quorum.nodes as Four;
    third.replaceDisk();
    third.seeds = [leader.address];
    third.start();
    quorum.run(100);
    expect(leader.changeVoters(remove(second))?.kind).toBe('no-majority');
  });

  test('a majority of the new set must be fetching and not in maintenance', () => {
    const quorum = recordedQuorum({ voters: 3 });
    const [leader, second, third] = quorum.nodes as Four;
    expect(leader.changeVoters(remove(third), [second.id])?.kind).toBe('no-majority');
    second.crash();
    quorum.run(1_100);
    expect(leader.changeVoters(remove(third))?.kind).toBe('no-majority');
    expect(leader.changeVoters(remove(second))).toBeUndefined();
  });
});
