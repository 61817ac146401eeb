import { type Admin, Cluster, type ConsumerRecord, type NewAcl } from '@moldau/client';
import { type Ports, sleep } from '@moldau/core';
import { groupRecords } from '@moldau/kafka-protocol';
import { type DecodedRecord, decodeBatch, isControl } from '@moldau/records';
import { CommittedBatches } from '../../checks/partition/committed-batches.ts';
import { asRestrictedUser, RESTRICTED_USER } from '../../cluster/client-services.ts';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import { RedriveHistory } from '../../history/redrive-history.ts';
import { attempt } from '../attempt.ts';
import { CommandMachine } from '../command-machine.ts';

export interface RedriveTopics {
  readonly letters: string;
  readonly partitions: number;
  readonly destination: string;
  /** Whether some letters come from the topics of other workloads, which must not get them back. */
  readonly needsOverride: boolean;
}

/** What happens to one run of the command. */
type Fate = 'preview' | 'completion' | 'SIGINT' | 'SIGKILL' | 'power cut' | 'denial';

const FATES: readonly Fate[] = ['preview', 'completion', 'completion', 'SIGINT', 'SIGKILL', 'power cut'];
const PAUSE_MS = 3000;
const RETRY_MS = 500;
const ADMIN_TIMEOUT_MS = 3000;
/** About the time between a send and the commit of its offset. */
const COMMIT_MS = 10;

/** Runs `moldau redrive` again and again. With ACLs it is a user who sometimes loses Write on the destination. */
export class RedriveOperator {
  readonly #world: ClusterWorld;
  readonly #topics: RedriveTopics;
  readonly #history: RedriveHistory;
  readonly #machine: CommandMachine;
  /** Called when the destination commits a letter. */
  #onCopy: (() => void) | undefined;

  constructor(world: ClusterWorld, topics: RedriveTopics) {
    this.#world = world;
    this.#topics = topics;
    this.#history = new RedriveHistory(topics.partitions);
    this.#machine = new CommandMachine(world);
    world.monitor.addChecks(undefined, ({ topicName, partition }) => {
      const observe = this.#observerOf(topicName, partition);
      if (observe === undefined) return [];
      return [new CommittedBatches((batch) => (isControl(batch) ? [] : decodeBatch(batch)).forEach(observe))];
    });
  }

  async operate(ports: Ports, isStopped: () => boolean): Promise<void> {
    const { addresses, image, options } = this.#world;
    const hasAcls = options.settings['authorizer.class.name'] !== undefined;
    const admin = hasAcls
      ? new Cluster({ bootstrap: addresses, defaultApiTimeoutMs: ADMIN_TIMEOUT_MS }, ports).admin
      : undefined;
    const fates: readonly Fate[] = hasAcls ? [...FATES, 'denial', 'denial'] : FATES;
    for (; !isStopped(); await sleep(ports, ports.random.next() * 2 * PAUSE_MS)) {
      if (image.topicNamed(this.#topics.letters) === undefined) continue;
      if (admin !== undefined) await attempt(admin.addAcls(this.#acls));
      await this.#command(fates[ports.random.integer(fates.length)]!, admin, ports.random.integer(3) === 0 ? 0.5 : 1);
    }
  }

  /** After the faults: repeats the command as a super user until all present letters are sent back. */
  async finish(ports: Ports, waitFor: (what: string) => void): Promise<void> {
    const { ends, marks } = this.#history;
    for (; ends.some((end, partition) => marks[partition]! < end); await sleep(ports, RETRY_MS))
      waitFor(`a redrive up to [${ends}] has reached [${marks}]: ${await this.#command('completion', undefined, 1)}`);
  }

  /** The last one is Write on the destination. */
  get #acls(): NewAcl[] {
    const { letters, destination } = this.#topics;
    const allow = { permission: 'allow', principal: RESTRICTED_USER.principal } as const;
    return [
      { ...allow, operation: 'all', resourceType: 'topic', resourceName: letters },
      { ...allow, operation: 'read', resourceType: 'group', resourceName: `redrive.${letters}` },
      { ...allow, operation: 'describe', resourceType: 'topic', resourceName: destination },
      { ...allow, operation: 'write', resourceType: 'topic', resourceName: destination },
    ];
  }

  /** With `admin`, the command is subject to ACLs. It selects this `share` of the letters. Resolves to its last words. */
  async #command(fate: Fate, admin: Admin | undefined, share: number): Promise<string> {
    const world = this.#world;
    const history = this.#history;
    const { letters, destination, needsOverride } = this.#topics;
    const end = await this.#machine.run(async (ports) => {
      const transport = admin === undefined ? ports.transport : asRestrictedUser(ports.transport);
      const cluster = new Cluster({ bootstrap: world.addresses }, { ...ports, transport });
      const execution = history.planning();
      const select = ({ partition, offset }: ConsumerRecord) => {
        const isSelected = ports.random.next() < share;
        if (isSelected) execution.selected[partition]!.add(offset);
        return isSelected;
      };
      const plan = await cluster.planRedrive(letters, { to: needsOverride ? destination : undefined, select });
      if (fate === 'preview' || plan.missingPermissions.length > 0) return;
      if (fate === 'denial') await attempt(admin!.removeAcls(this.#acls.slice(-1)));
      const stop = new AbortController();
      this.#onCopy = () => {
        this.#onCopy = undefined;
        if (fate === 'SIGINT') void sleep(ports, 0).then(() => stop.abort());
        if (fate !== 'SIGKILL' && fate !== 'power cut') return;
        const how = fate === 'SIGKILL' ? 'process' : 'power';
        this.#machine.kill(ports.random.next() * COMMIT_MS, how, () => world.observed('redrive killed'));
      };
      history.begin(execution, plan);
      const { sent } = await plan.execute({ signal: stop.signal });
      history.ended(execution, stop.signal.aborted);
      if (sent > 0 && plan.unselected > 0) world.observed('redrive of a selection');
      if (sent > 0) world.observed(stop.signal.aborted ? 'redrive interrupted' : 'redrive completed');
    });
    this.#onCopy = undefined;
    const words = 'problem' in end ? end.problem : 'no error';
    if (/stopped at .*TOPIC_AUTHORIZATION_FAILED/.test(words)) world.observed('redrive denied');
    world.scheduler.trace.note(world.scheduler.now, world.scheduler.world, `redrive with ${fate}: ${words}`);
    return words;
  }

  #observerOf(topic: string, partition: number): ((record: DecodedRecord) => void) | undefined {
    const history = this.#history;
    const { letters, destination } = this.#topics;
    if (topic === letters) return (record) => history.lettered(partition, record);
    if (topic === destination)
      return (record) => {
        if (!record.headers.some(([name]) => name === 'moldau.redriven')) return;
        history.copied(record);
        this.#onCopy?.();
      };
    if (topic !== '__consumer_offsets') return undefined;
    return ({ key, value }) => {
      const record = groupRecords.decode(key, value);
      if (record?.type === 'OffsetCommit' && record.key.group === `redrive.${letters}` && record.value)
        history.marked(record.key.partition, record.value.offset, record.value.metadata);
    };
  }
}
