import { type FileSystem, type IoError, type Ports, type Random, StartRefused, type StateStore } from '@moldau/core';
import { type DirectoryMarker, MARKER_FILE, readMarker, writeMarker } from './directory-marker.ts';
import { DiskStall } from './disk-stall.ts';
import { flushed, ReplicaCheckpoints } from './replica-checkpoints.ts';

/** A log directory besides the home directory. */
export interface AttachedDirectory {
  readonly id: string;
  readonly path: string;
  /** Set if the directory cannot be used. Its replicas are then offline. */
  readonly failure?: IoError;
}

export interface AttachOptions extends Pick<DirectoryMarker, 'nodeId' | 'clusterId'> {
  /** Without them, a disk that hangs is not reported. */
  readonly ports?: Pick<Ports, 'clock' | 'timers' | 'stoppedParts'>;
  /** The absolute paths of the configured log directories, without the home directory. */
  readonly paths: readonly string[];
  readonly files: FileSystem;
  readonly state: StateStore;
  readonly random: Pick<Random, 'uuid'>;
  /** Returns where the file system that contains a path is mounted. */
  readonly mountPointOf?: ((path: string) => Promise<string>) | undefined;
  /** Awaited after all checks and before the first write, so that the node can lock out older versions. */
  readonly beforeFirstWrite: () => Promise<void>;
}

/** A directory as the state store remembers it. Its property names are part of the on-disk format. */
interface KnownDirectory {
  readonly id: string;
  readonly path: string;
  readonly mountPoint?: string | undefined;
}

interface StoredDirectories {
  readonly homeId: string;
  readonly directories: readonly KnownDirectory[];
}

/** What is at a configured path. `names` is undefined if the directory does not exist. */
interface Found {
  readonly path: string;
  readonly names?: readonly string[] | undefined;
  readonly marker?: DirectoryMarker | undefined;
  readonly mountPoint?: string | undefined;
  readonly error?: IoError;
}

const KEY = 'node/log-directories';
const REMOVE_IT = 'remove it from log.dirs, or empty it if its data is no longer needed';

/** Whether the node has ever had a log directory besides its home directory. */
export function hasAttachedDirectories(state: StateStore): boolean {
  return state.get(KEY) !== undefined;
}

/**
 * Matches the configured paths with the directories that the node knows, and writes a marker into each new one. A known
 * directory that is missing, unmounted or unreadable is offline. Only an empty directory in its place, on the same mount
 * point, counts as its replacement (O12). Throws before any write if a path holds data that is not this node's.
 */
export async function attachDirectories(options: AttachOptions): Promise<AttachedDirectory[]> {
  const { files, state, random, nodeId, clusterId } = options;
  const stored = state.get(KEY) as StoredDirectories | undefined;
  const found = await Promise.all(options.paths.map((path) => watched(path, inspect(path, options), options)));
  checkMarkers(found, stored, options);
  const missing = (stored?.directories ?? []).filter(({ id }) => !found.some(({ marker }) => marker?.id === id));
  const vacated = vacatedPlaces(stored?.directories ?? [], found).map((place) => ({ ...place, id: random.uuid() }));
  const offline = offlineDirectories([...missing, ...vacated], found, state);
  const usable = found.filter(({ path, marker }) => marker !== undefined || !offline.some((one) => one.path === path));
  const added = usable.filter(({ marker }) => marker === undefined);
  for (const directory of added) checkEmpty(directory);
  for (const { path } of added) await checkWritable(files, path);

  await options.beforeFirstWrite();
  const homeId = stored?.homeId ?? random.uuid();
  // A marker must never name a home id that a crash can undo.
  if (stored === undefined) await flushed(state, [[KEY, { homeId, directories: [] }]]);
  const online: KnownDirectory[] = [];
  for (const { path, marker, mountPoint } of usable) {
    const id = marker?.id ?? random.uuid();
    online.push({ id, path, mountPoint });
    if (marker !== undefined) continue;
    await writeMarker(files, path, { id, homeId, nodeId, clusterId }).catch((error: IoError) => {
      throw unusable(path, error);
    });
  }
  const directories = [...online, ...offline].map(({ id, path, mountPoint }) => ({ id, path, mountPoint }));
  await flushed(state, [[KEY, { homeId, directories }]]);
  return [...online, ...offline].map((directory, i, all) => withUniquePath(directory, all.slice(0, i)));
}

/** The places of directories that are now at other paths. Their mount points may have been left without a disk. */
function vacatedPlaces(known: readonly KnownDirectory[], found: readonly Found[]): KnownDirectory[] {
  const hasLeft = ({ id, path }: KnownDirectory) =>
    found.some(({ marker }) => marker?.id === id) && found.some((here) => here.path === path && !here.marker);
  return known.filter(hasLeft);
}

/** Requests and metrics name a directory by its path, so one that has lost its path to another needs a name. */
function withUniquePath(directory: AttachedDirectory, before: readonly KnownDirectory[]): AttachedDirectory {
  const { id, path } = directory;
  if (!before.some((other) => other.path === path)) return directory;
  const failure = { code: 'ENOENT', message: 'another log directory of this node has taken its path' };
  return { id, path: `${path} (former directory ${id})`, failure };
}

/** Reports a disk that does not respond to the first calls. */
function watched(path: string, found: Promise<Found>, { ports }: AttachOptions): Promise<Found> {
  if (ports === undefined) return found;
  const since = ports.clock.now();
  return new DiskStall(ports.stoppedParts.track('disk', path)).watchStart(ports, () => since, found);
}

async function inspect(path: string, { files, mountPointOf }: AttachOptions): Promise<Found> {
  try {
    const names = await files.list(path);
    return { path, names, marker: await readMarker(files, path), mountPoint: await mountPointOf?.(path) };
  } catch (error) {
    return { path, error: error as IoError };
  }
}

function checkMarkers(found: readonly Found[], stored: StoredDirectories | undefined, own: AttachOptions): void {
  for (const { path, marker } of found) {
    if (marker === undefined) continue;
    if (marker.homeId !== stored?.homeId) {
      const isNamesake = marker.nodeId === own.nodeId && marker.clusterId === own.clusterId;
      const owner = isNamesake ? 'an earlier home directory of this node' : ownerOf(marker);
      throw new StartRefused(`${path} is a log directory of ${owner}`, REMOVE_IT);
    }
    const first = found.find((other) => other.marker?.id === marker.id)!;
    if (first.path !== path)
      throw new StartRefused(
        `${first.path} and ${path} are the same log directory, or one is a copy of the other`,
        'remove one of them from log.dirs',
      );
  }
}

export function ownerOf({ nodeId, clusterId }: DirectoryMarker): string {
  return `node ${nodeId} of cluster ${clusterId}`;
}

/** The missing directories that may return. One that was replaced, or left log.dirs without replicas, is forgotten. */
function offlineDirectories(
  missing: readonly KnownDirectory[],
  found: readonly Found[],
  state: StateStore,
): (KnownDirectory & AttachedDirectory)[] {
  if (missing.length === 0) return [];
  const inUse = new Set(new ReplicaCheckpoints(state).all().map(({ directoryId }) => directoryId));
  return missing.flatMap((known) => {
    const here = found.find(({ path, marker }) => path === known.path && marker === undefined);
    if (here === undefined && !inUse.has(known.id)) return [];
    const failure = here?.error ?? absence(known, here);
    return failure === undefined ? [] : [{ ...known, failure }];
  });
}

/** Why a known directory is not at its path, or undefined if another one has taken its place. */
function absence({ path, mountPoint }: KnownDirectory, here: Found | undefined): IoError | undefined {
  const because = (message: string) => ({ code: 'ENOENT', message });
  if (here === undefined) return because(`the directory that was at ${path} has replicas, but is not in log.dirs`);
  if (
    mountPoint !== undefined &&
    here.mountPoint !== mountPoint &&
    `${mountPoint}/`.startsWith(slashed(here.mountPoint))
  )
    return because(`no disk is mounted at ${mountPoint} any more`);
  return here.names === undefined ? because(`${path} does not exist; if its disk was replaced, create it`) : undefined;
}

function slashed(path = '/'): string {
  return path.endsWith('/') ? path : `${path}/`;
}

/** Recovery would set aside the replicas in a directory that it does not know. */
function checkEmpty({ path, names = [], error }: Found): void {
  if (error !== undefined) throw unusable(path, error);
  const data = names.find((name) => /-\d+$/.test(name));
  if (data !== undefined)
    throw new StartRefused(`${path} holds ${data}, but no ${MARKER_FILE} of this node`, REMOVE_IT);
}

/** Creates the directory. A rejected one must not change the format of the node, so this precedes its marker. */
async function checkWritable(files: FileSystem, path: string): Promise<void> {
  const probe = `${path}/${MARKER_FILE}.probe`;
  try {
    await files.makeDirectory(path);
    await files.replaceFile(probe, Buffer.from('\n'));
    await files.remove(probe);
  } catch (error) {
    throw unusable(path, error as IoError);
  }
}

function unusable(path: string, error: IoError): StartRefused {
  const hint = 'make it a directory that this user may write, or remove it from log.dirs';
  return new StartRefused(`${path} cannot become a log directory: ${error.message}`, hint);
}
