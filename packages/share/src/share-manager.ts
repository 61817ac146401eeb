import { checkGroupId, IdMap, SHARE_MEMBER_ID_MAX } from '@moldau/coordinator';
import { Errors, getOrCreate, type StreamAcceptor } from '@moldau/core';
import { type ImageDelta, sharesDisabledReason } from '@moldau/metadata';
import { methods } from '@moldau/rpc';
import { DeadLetterReminders } from './dead-letters/dead-letter-reminders.ts';
import { DeadLetterTopics } from './dead-letters/dead-letter-topics.ts';
import { LedGroup, type LedGroupOwner } from './led-group.ts';
import { MemberSession } from './session/member-session.ts';
import { shareError } from './share-error.ts';
import type { ShareHost } from './share-host.ts';
import type {
  ShareError,
  ShareMember,
  ShareObserver,
  SharePartitionStatus,
  ShareSession,
  Shares,
  TopicIdPartition,
} from './share-interface.ts';
import { CoordinatorLink } from './state/coordinator-link.ts';
import { GroupTopics } from './state/group-topics.ts';

/** Serves share groups from the partitions that this broker leads. Without a group, it has no timer and no stream. */
export class ShareManager implements Shares {
  observer: ShareObserver | undefined;
  readonly topics: GroupTopics;
  readonly #host: ShareHost;
  readonly #groups = new IdMap<LedGroup>();
  readonly #link: CoordinatorLink;
  readonly #deadLetters: DeadLetterTopics;
  readonly #reminders: DeadLetterReminders;
  readonly #owner: LedGroupOwner;
  #sessionCount = 0;
  #lastNumber = 0;

  constructor(host: ShareHost) {
    this.#host = host;
    this.topics = new GroupTopics(host);
    this.#link = new CoordinatorLink(host);
    this.#deadLetters = new DeadLetterTopics(host);
    this.#reminders = new DeadLetterReminders(host, (groupId, partitions) => {
      for (const partition of partitions) this.#groupOf(groupId).resolve(partition);
    });
    this.#owner = {
      host,
      deadLetters: this.#deadLetters,
      observer: () => this.observer,
      nextNumber: (floor = 0) => {
        this.#lastNumber = Math.max(this.#lastNumber, floor) + 1;
        return this.#lastNumber;
      },
      call: (groupId, operations, done) => this.#link.call(groupId, operations, done),
      sessionEnded: () => void this.#sessionCount--,
      shrank: (group) => this.#dropIfEmpty(group),
    };
  }

  get sessionCount(): number {
    return this.#sessionCount;
  }

  /** Returns why the member can have no session, whatever the sessions of this broker are. */
  checkMember({ groupId, memberId }: Pick<ShareMember, 'groupId' | 'memberId'>): ShareError | undefined {
    const disabled = sharesDisabledReason(this.#host.image);
    if (disabled !== undefined) return shareError(Errors.UNSUPPORTED_VERSION, disabled);
    if (groupId === '') return shareError(Errors.INVALID_REQUEST, 'the group id is empty');
    if (memberId === '' || memberId.length > SHARE_MEMBER_ID_MAX)
      return shareError(Errors.INVALID_REQUEST, `the member id must have 1 to ${SHARE_MEMBER_ID_MAX} characters`);
    return checkGroupId(groupId);
  }

  findSession(groupId: string, memberId: string): ShareSession | undefined {
    return this.#groups.get(groupId)?.sessions.get(memberId);
  }

  openSession(member: ShareMember): ShareSession | ShareError {
    const { configuration } = this.#host;
    const { groupId, memberId, connection, reclaimsLocks } = member;
    const error = this.checkMember(member);
    if (error !== undefined) return error;
    const previous = this.findSession(groupId, memberId);
    if (previous !== undefined && connection < previous.member.connection)
      return shareError(Errors.INVALID_SHARE_SESSION_EPOCH, 'the member has a session on a newer connection');
    const max = configuration['group.share.max.share.sessions'];
    if (previous === undefined && this.#sessionCount >= max)
      return shareError(
        Errors.SHARE_SESSION_LIMIT_REACHED,
        `the broker already has ${max} share sessions (group.share.max.share.sessions)`,
      );
    if (previous === undefined) this.#sessionCount++;
    const reserveMs = reclaimsLocks ? configuration['group.consumer.stream.grace.ms'] : 0;
    const session = new MemberSession(member, reserveMs, () => this.#groupOf(groupId));
    this.#groupOf(groupId).addSession(session);
    return session;
  }

  *statuses(groupId?: string): Generator<SharePartitionStatus> {
    for (const group of groupId === undefined ? this.#groups.values() : [this.#groups.get(groupId)])
      for (const { status } of group?.partitions.values() ?? []) if (status !== undefined) yield status;
  }

  /** Makes the leaders of these partitions open them, and write the dead letters that wait there. */
  resumeDeadLetters(groupId: string, partitions: readonly TopicIdPartition[]): void {
    this.#reminders.send(groupId, partitions);
  }

  imageChanged(delta: ImageDelta): void {
    if (this.#groups.size === 0) return;
    this.#link.coordinatorsChanged();
    if (delta.clusterChanged || delta.configs[Symbol.iterator]().next().done !== true)
      for (const group of [...this.#groups.values()]) group.reconfigure();
  }

  /** The RPC methods that other brokers call on the peer port. */
  peerServices(): [path: string, acceptor: StreamAcceptor][] {
    return [
      [methods.Shares.State.path, this.#link.accept],
      [methods.Shares.Append.path, this.#deadLetters.accept],
      [methods.Shares.Resume.path, this.#reminders.accept],
      [methods.Shares.Topics.path, this.topics.accept],
    ];
  }

  /** Call it before the connections close, so that their records do not count as lost deliveries. */
  close(): void {
    for (const { partitions, sessions } of [...this.#groups.values()]) {
      for (const session of sessions.values()) session.supersede();
      for (const partition of [...partitions.values()]) partition.close(shareError(Errors.NOT_LEADER_OR_FOLLOWER));
    }
    this.#link.disconnect();
  }

  #groupOf(groupId: string): LedGroup {
    const group = getOrCreate(this.#groups, groupId, () => new LedGroup(groupId, this.#owner));
    return group;
  }

  #dropIfEmpty(group: LedGroup): void {
    if (!group.isEmpty || this.#groups.get(group.groupId) !== group) return;
    this.#groups.delete(group.groupId);
    group.close();
    if (this.#groups.size === 0) this.#link.disconnect();
  }
}
