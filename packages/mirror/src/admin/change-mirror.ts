// Creates and alters mirrors. Nothing is stored before this broker has reached every broker of the source.
import {
  addressesOf,
  backoffDelay,
  DEFAULT_TOPIC_EXCLUSION,
  Errors,
  mapConcurrently,
  NameFilter,
  PatternSyntaxError,
  SCHEMAS_TOPIC,
  type Secret,
  sleep,
  type Uuid,
  uuidToBytes,
} from '@moldau/core';
import {
  EARLIEST,
  isShareGroup,
  type KafkaClient,
  KafkaClientError,
  type ListedGroup,
  listGroups,
  listOffsets,
  ownGroupConfigs,
  readShareGroup,
  uncheckedListingProblem,
  unknownStartMessage,
} from '@moldau/kafka-client';
import { DEAD_LETTER_TOPIC, type Mirror, MirrorStart, ResourceType } from '@moldau/metadata';
import { magicOf } from '@moldau/records';
import { type messages, methods, type Sendable } from '@moldau/rpc';
import { COPY_AGAIN, expected, MirrorError } from '../mirror-error.ts';
import { callController, findMirror, type MirrorHost } from '../mirror-host.ts';
import { PROMPT_TIMEOUTS } from '../source/mirror-sources.ts';
import { fetchOnce } from '../source/source-partitions.ts';
import { splitSecurity } from '../source/stored-security.ts';
import { matchingGroups } from '../sync/group-sync.ts';
import { invalidDeadLetterName, unreadConfigs } from '../sync/share-configs.ts';
import { applyTopics, type PlannedTopic, planTopics, topicProblem } from '../sync/topic-sync.ts';
import { editedLists, patternWarnings, replacementWarnings, unwantedTopics } from './pattern-lists.ts';

type Action = 'create' | 'alter';
type Request = messages.client.MirrorChangeRequest;
type Options = messages.client.MirrorOptions;
type Plan = Omit<messages.client.MirrorPlanResponse, 'error' | 'message'>;

const PROBES_AT_ONCE = 8;
const PROBES_MAX = 1000;
const MAGIC_END = 17;
const LEADERS_RETRY_MS = 10_000;
const CONFLICT_BACKOFF = { initialMs: 20, maxMs: 500, jitter: 0.8 };
const ATTEMPTS_MAX = 30;

const defaults: Options = {
  bootstrapServers: [],
  topics: [],
  exclude: [DEFAULT_TOPIC_EXCLUSION],
  groups: ['.*'],
  excludeGroups: [],
  prefix: '',
  replicationFactor: -1,
  maxRate: 0,
  start: MirrorStart.EARLIEST,
};

export function optionsOf(mirror: Mirror): Options {
  const { prefix, replicationFactor, start, maxBytesPerSecond: maxRate } = mirror;
  return {
    prefix,
    replicationFactor,
    start,
    maxRate,
    bootstrapServers: [...mirror.bootstrapServers],
    topics: [...mirror.topics],
    exclude: [...mirror.excludedTopics],
    groups: [...mirror.groups],
    excludeGroups: [...mirror.excludedGroups],
  };
}

/** If another request changes the mirror first, this one starts over from that result, so that both changes are kept. */
export async function changeMirror(host: MirrorHost, action: Action, request: Request): Promise<Plan> {
  for (let attempts = 1; attempts <= ATTEMPTS_MAX; attempts++) {
    try {
      return await attemptChange(host, action, request);
    } catch (error) {
      if (!(error instanceof MirrorError) || error.code !== Errors.INVALID_UPDATE_VERSION) throw error;
    }
    await sleep(host, backoffDelay(CONFLICT_BACKOFF, attempts, host.random));
  }
  throw new MirrorError(
    Errors.INVALID_UPDATE_VERSION,
    `other requests keep changing mirror '${request.name}', so this change was not stored; repeat it`,
  );
}

async function attemptChange(host: MirrorHost, action: Action, request: Request): Promise<Plan> {
  const { image, sources } = host;
  const existing = action === 'alter' ? findMirror(image, request.name) : undefined;
  const draft = definitionOf(host, request, existing);
  const { settings, secrets } = await securityOf(host, request, draft, existing);
  const sealedSecrets = await sources.seal({ ...draft, settings }, secrets);
  const client = sources.clientFor({ ...draft, settings }, secrets, PROMPT_TIMEOUTS);
  try {
    const { clusterId: sourceClusterId } = await client.checkBrokers();
    const mirror = { ...draft, settings, sealedSecrets, sourceClusterId };
    const change = { action, mirror: toDefinition(mirror), previous: existing && toDefinition(existing) };
    await callController(host, methods.Controller.AlterMirror, { ...change, previous: undefined, validateOnly: true });
    const { adopt, deleteOffsets } = request;
    const found = await planTopics(client, mirror, image, { adopt, deleteOffsets, previous: existing });
    if (deleteOffsets && found.some((topic) => topic.action === 'adopt')) await checkAdoption(host, change.mirror);
    const planned = await withSourceStarts(client, found);
    if (action === 'create' && planned.length > 0 && planned.every((topic) => topic.action === 'skip'))
      throw new MirrorError(Errors.INVALID_REQUEST, topicProblem(planned[0]!));
    const { groups, warnings } = await surveySource(host, client, mirror, request, planned);
    const dropped = existing ? replacementWarnings(optionsOf(existing), optionsOf(mirror), request) : [];
    const unwanted = unwantedTopics(image, mirror, request, planned);
    if (!request.validateOnly) {
      // An older controller ignores `previous`. This check leaves only the time of one commit for a conflict there.
      if (existing !== undefined && image.mirrors.all.get(mirror.name) !== existing)
        throw new MirrorError(Errors.INVALID_UPDATE_VERSION, `mirror '${mirror.name}' has changed`);
      await callController(host, methods.Controller.AlterMirror, { ...change, validateOnly: false });
    }
    const topics = request.validateOnly ? planned : await applyTopics(host, mirror, planned);
    const stale = topics.filter((topic) => topic.action === 'keep' && topic.reason !== '').map(topicProblem);
    const late = inheritedStart(mirror, request, topics);
    return { sourceClusterId, topics, groups, warnings: [...stale, ...warnings, ...dropped, ...unwanted, ...late] };
  } catch (error) {
    // The client must not retry, because the address or the credentials are most likely wrong.
    throw error instanceof KafkaClientError ? new MirrorError(Errors.INVALID_CONFIG, expected(error).message) : error;
  } finally {
    client.close();
  }
}

/** An older controller would adopt the topics, and leave the groups their offsets. It does not know this action. */
async function checkAdoption(host: MirrorHost, mirror: Sendable<messages.peer.MirrorDefinition>): Promise<void> {
  const request = { action: 'adopt', mirror, previous: undefined, validateOnly: true };
  await callController(host, methods.Controller.AlterMirror, request).catch((error: unknown) => {
    if (!(error instanceof MirrorError) || error.code !== Errors.INVALID_REQUEST) throw error;
    throw new MirrorError(
      Errors.UNSUPPORTED_VERSION,
      'the controller is too old to adopt topics and delete their offsets; upgrade all nodes',
    );
  });
}

/** Warns about the new topics that skip records because of a start that an earlier request gave. */
function inheritedStart({ start }: Mirror, { given }: Request, topics: readonly PlannedTopic[]): string[] {
  const added = topics.filter(({ action, change }) => action === 'create' && !change?.isDiscovered);
  if (start === MirrorStart.EARLIEST || given.includes('start') || added.length === 0) return [];
  const stored = start === MirrorStart.LATEST ? 'latest' : (new Date(start).toJSON() ?? start);
  return [
    `the mirror has kept --start ${stored}, so it skips the older records of ${added.map(({ name }) => name).join(', ')}; to copy a topic whole, add it with --start earliest, or, if it is added already, ${COPY_AGAIN}`,
  ];
}

function toDefinition(mirror: Mirror): Sendable<messages.peer.MirrorDefinition> {
  return { ...mirror, id: uuidToBytes(mirror.id) };
}

/** Applies the given options to the existing mirror or to the defaults. */
function definitionOf({ image, random }: MirrorHost, request: Request, existing: Mirror | undefined): Mirror {
  const invalid = (message: string) => new MirrorError(Errors.INVALID_REQUEST, message);
  const { name } = request;
  if (request.deleteOffsets && !request.adopt)
    throw invalid('deleteOffsets needs adopt, because it concerns adopted topics');
  const given = request.given.filter((field) => !['add', 'remove', 'deleteOffsets'].includes(field));
  const unknown = given.find((field) => !Object.hasOwn(request.options ?? {}, field));
  if (unknown !== undefined) throw invalid(`the request has no option '${unknown}'`);
  const changes = Object.fromEntries(given.map((field) => [field, request.options![field as keyof Options]]));
  const replaced = { ...(existing ? optionsOf(existing) : defaults), ...changes };
  const { exclude, excludeGroups, maxRate, ...options } = { ...replaced, ...editedLists(replaced, request) };
  const id = existing?.id ?? (/^[\w-]{21}[AQgw]$/.test(request.id) ? (request.id as Uuid) : random.uuid());
  if ((image.mirrors.all.get(name)?.id ?? id) !== id)
    throw invalid(`mirror '${name}' exists already; change it with moldau mirror alter`);
  if (options.bootstrapServers.length === 0) throw invalid('the mirror has no source address');
  if (given.includes('replicationFactor') && options.replicationFactor > image.brokers.size)
    throw invalid(`the replication factor ${options.replicationFactor} exceeds the ${image.brokers.size} brokers`);
  validatePatterns([...options.topics, ...exclude, ...options.groups, ...excludeGroups]);
  return {
    ...options,
    ...(given.includes('bootstrapServers') && {
      bootstrapServers: sourceAddresses(options.bootstrapServers, request, existing),
    }),
    name,
    id,
    excludedTopics: exclude,
    excludedGroups: excludeGroups,
    maxBytesPerSecond: maxRate,
    sourceClusterId: existing?.sourceClusterId ?? '',
    settings: [],
    sealedSecrets: Buffer.alloc(0),
  };
}

/** Without new security options, the stored ones say whether the connection uses TLS. */
function sourceAddresses(given: readonly string[], { security }: Request, existing: Mirror | undefined): string[] {
  const stored = existing?.settings.find(({ name }) => name === 'security.protocol')?.value ?? '';
  const usesTls = security === undefined ? stored.endsWith('SSL') : security.tls !== undefined;
  const addresses = addressesOf(given, usesTls, 'give security.tls, or remove the prefix');
  if (!('invalid' in addresses)) return addresses;
  throw new MirrorError(
    Errors.INVALID_REQUEST,
    `the source address '${addresses.invalid}' is invalid: ${addresses.hint}`,
  );
}

/** Stored secrets are never sent to another address, where the caller could read them. */
async function securityOf(
  { sources }: MirrorHost,
  { security }: Request,
  draft: Mirror,
  existing: Mirror | undefined,
): Promise<{ readonly settings: Mirror['settings']; readonly secrets: Secret | undefined }> {
  if (security !== undefined || existing === undefined) return splitSecurity(security ?? {});
  if (existing.sealedSecrets.length > 0 && String(existing.bootstrapServers) !== String(draft.bootstrapServers))
    throw new MirrorError(
      Errors.INVALID_REQUEST,
      'a new source address needs the credentials again; add --source-config',
    );
  return { settings: existing.settings, secrets: await sources.unseal(existing) };
}

/** An adopted topic follows the source's log start offsets, so the operator must see them first. */
async function withSourceStarts(client: KafkaClient, planned: readonly PlannedTopic[]): Promise<PlannedTopic[]> {
  const partitions = planned
    .filter(({ action }) => action === 'adopt')
    .flatMap(({ sourceName: topic, partitions: length }) =>
      Array.from({ length }, (_, partition) => ({ topic, partition })),
    );
  const starts = await client.retrying(LEADERS_RETRY_MS, () => listOffsets(client, partitions, EARLIEST));
  return planned.map((topic) =>
    topic.action === 'adopt' ? { ...topic, sourceStartOffsets: starts.splice(0, topic.partitions) } : topic,
  );
}

/** Records with schema ids are unreadable here without the source's registry. */
async function probeRegistry(client: KafkaClient, mirror: Mirror, planned: readonly PlannedTopic[]): Promise<string[]> {
  if (planned.some(({ name }) => name === SCHEMAS_TOPIC) || mirror.excludedTopics.includes(SCHEMAS_TOPIC)) return [];
  if (!(await client.metadata(null)).topics.has(SCHEMAS_TOPIC)) return [];
  const remedy = mirror.prefix === '' ? `add the topic ${SCHEMAS_TOPIC}` : `mirror ${SCHEMAS_TOPIC} without a prefix`;
  return [
    `the source has a schema registry, which this mirror does not make available here; ${remedy}, or use moldau schemas copy`,
  ];
}

/** Looks for what would keep records or group offsets from being copied. */
async function surveySource(
  host: MirrorHost,
  client: KafkaClient,
  mirror: Mirror,
  request: Request,
  planned: readonly PlannedTopic[],
): Promise<Pick<Plan, 'groups' | 'warnings'>> {
  const ofTopics = await patternWarnings('topic', mirror, request, {
    selected: planned.map(({ sourceName }) => sourceName),
    all: async () => [...(await client.metadata(null)).topics.keys()],
  });
  const added = planned.filter(({ action }) => action === 'create' || action === 'adopt').slice(0, PROBES_MAX);
  const warnings = [
    ...ofTopics,
    ...(await probeRegistry(client, mirror, planned)),
    ...(await probeTopics(client, mirror, added)),
  ];
  try {
    const { groups: listed } = await matchingGroups(client, mirror, true);
    const groups = listed.map(({ groupId }) => groupId);
    const ofShares = await probeShareGroups(host, client, listed.filter(isShareGroup), planned);
    const ofConfigs = await probeGroupConfigs(client, listed);
    const ofGroups = await patternWarnings('group', mirror, request, {
      selected: groups,
      all: async () => (await listGroups(client)).map(({ groupId }) => groupId),
    });
    const ofListing = mirror.groups.length > 0 ? await uncheckedListingProblem(client) : undefined;
    return {
      groups,
      warnings: [...warnings, ...(ofListing ? [ofListing] : []), ...ofGroups, ...ofShares, ...ofConfigs],
    };
  } catch (error) {
    return { groups: [], warnings: [...warnings, `cannot list the groups: ${expected(error).message}`] };
  }
}

/** The configs of consumer groups are not copied. A source that denies them is no reason for a warning. */
async function probeGroupConfigs(client: KafkaClient, listed: readonly ListedGroup[]): Promise<string[]> {
  const groups = listed.filter((group) => !isShareGroup(group)).map(({ groupId }) => groupId);
  const configs = await ownGroupConfigs(client, groups.slice(0, PROBES_MAX)).catch((error) => void expected(error));
  return (configs ?? []).map(
    ({ group, name, value }) => `${name}=${value} of group '${group}' is not copied; set it here if the group needs it`,
  );
}

async function probeShareGroups(
  host: MirrorHost,
  client: KafkaClient,
  groups: readonly ListedGroup[],
  planned: readonly PlannedTopic[],
) {
  const topics = new Map(planned.map(({ sourceName, name }) => [sourceName, name]));
  const warnings = await mapConcurrently(groups.slice(0, PROBES_MAX), PROBES_AT_ONCE, async ({ groupId }) => {
    const state = await readShareGroup(client, groupId, (name) => topics.has(name)).catch(expected);
    if (state instanceof MirrorError) return `share group '${groupId}' is not copied: ${state.message}`;
    if (state === undefined) return [];
    const unknown = state.unknown.slice(0, 1).map((partition) => unknownStartMessage(groupId, partition));
    if (state.configs instanceof KafkaClientError) return [...unknown, unreadConfigs(groupId, state.configs)];
    const letters = state.configs.portable.get(DEAD_LETTER_TOPIC);
    const isReplaced = host.image.configs.of(ResourceType.GROUP, groupId).has(DEAD_LETTER_TOPIC);
    const invalid = letters && !isReplaced && invalidDeadLetterName(host, groupId, topics.get(letters) ?? letters);
    return invalid ? [...unknown, invalid] : unknown;
  });
  return warnings.flat();
}

function validatePatterns(patterns: readonly string[]): void {
  try {
    new NameFilter(patterns);
  } catch (error) {
    throw error instanceof PatternSyntaxError ? new MirrorError(Errors.INVALID_REQUEST, error.message) : error;
  }
}

/** Reads the first batch of each topic's first partition. A failure is only a warning, because the fetchers retry. */
async function probeTopics(client: KafkaClient, mirror: Mirror, topics: readonly PlannedTopic[]): Promise<string[]> {
  const unchecked = (what: string, cause: string) => [`cannot check whether the mirror can read ${what}: ${cause}`];
  const partitions = topics.map(({ sourceName }) => ({ topic: sourceName, partition: 0 }));
  const starts = await listOffsets(client, partitions, EARLIEST).catch(expected);
  if (starts instanceof MirrorError) return unchecked('its new topics', starts.message);
  const warnings = await mapConcurrently([...partitions.entries()], PROBES_AT_ONCE, async ([index, source]) => {
    try {
      const { records, isOmitted } = await fetchOnce(client, source, starts[index]!, 1);
      if (isOmitted) return unchecked(source.topic, 'it has exceeded its quota on the source');
      const isOld = records.length >= MAGIC_END && magicOf(records) < 2 && mirror.start === MirrorStart.EARLIEST;
      return isOld ? [`${source.topic} begins in a message format from before Kafka 0.11; choose a later --start`] : [];
    } catch (error) {
      if (error instanceof KafkaClientError && error.error === 'TOPIC_AUTHORIZATION_FAILED')
        return [`the source denies Read on ${source.topic}; its copy begins when you add that ACL there`];
      return unchecked(source.topic, expected(error).message);
    }
  });
  return warnings.flat();
}
