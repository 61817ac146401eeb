import type { FileHandle } from '@moldau/core';
import type { LogDirectory } from '../directory/log-directory.ts';
import type { LogSegment } from './log-segment.ts';
import { fdatasync, OpenFile } from './open-files.ts';
import { readAt } from './scan-batches.ts';

const BLOCK_BYTES = 1024 * 1024;
/** A start removes what has such a name. */
const UNFINISHED = '.front.deleted';

/**
 * Makes the file of a segment end at `size`, durably. `sendfile` lends pages to a socket until the client has read them, and a
 * truncation would write zeros into the page that it ends in. So a file that loses bytes of a region stays as it is, and a copy
 * of its front takes its place. That needs committed records to be given up, as after an unclean election.
 */
export async function cutFile(directory: LogDirectory, segment: LogSegment, size: number): Promise<void> {
  const old = segment.file;
  await old.use(async (file) => {
    if (size >= old.lentBytes) {
      await file.truncate(size);
      return await fdatasync(file);
    }
    const front = await replaceByFront(directory, segment, file, size);
    segment.markFlushed();
    segment.file = front;
    front.release();
    await old.retire();
  });
}

/** Answers the copy, held, and under the name of the segment. */
async function replaceByFront(
  { files, openFiles, room }: LogDirectory,
  { file: { path }, baseOffset }: LogSegment,
  source: FileHandle,
  size: number,
): Promise<OpenFile> {
  const front = new OpenFile(openFiles, path + UNFINISHED, baseOffset);
  await files.remove(front.path);
  const target = await front.open();
  try {
    for (let position = 0; position < size; position += BLOCK_BYTES) {
      const block = await readAt(source, position, Math.min(BLOCK_BYTES, size - position));
      const noRoom = room.take(block.length, front);
      if (noRoom !== undefined) throw noRoom;
      await new Promise<void>((resolve, reject) => {
        target.writev([block], position, (error) => (error ? reject(error) : resolve()));
      });
    }
    await fdatasync(target);
    await files.rename(front.path, path);
    await files.syncDirectory(path.slice(0, path.lastIndexOf('/')));
  } catch (error) {
    front.release();
    await front.retire();
    await files.remove(front.path).catch(() => {});
    throw error;
  }
  front.path = path;
  return front;
}
