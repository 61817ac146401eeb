const BLOCK = 512;

/** Encodes regular files in the ustar format. A path may have at most 100 bytes. */
export function tarArchive(files: Iterable<readonly [path: string, text: string]>, modified: Date): Buffer {
  const parts: Buffer[] = [];
  for (const [path, text] of files) {
    const contents = Buffer.from(text);
    parts.push(header(path, contents.length, modified), contents, Buffer.alloc(-contents.length & (BLOCK - 1)));
  }
  return Buffer.concat([...parts, Buffer.alloc(2 * BLOCK)]);
}

function header(path: string, size: number, modified: Date): Buffer {
  const block = Buffer.alloc(BLOCK);
  const octal = (value: number, at: number, digits: number) => block.write(value.toString(8).padStart(digits, '0'), at);
  block.write(path, 0, 100);
  octal(0o600, 100, 7);
  octal(0, 108, 7); // The owner and the group.
  octal(0, 116, 7);
  octal(size, 124, 11);
  octal(Math.floor(modified.getTime() / 1000), 136, 11);
  block.write('0', 156); // A regular file.
  block.write('ustar\u000000', 257);
  // The checksum counts its own field as spaces.
  block.fill(' ', 148, 156);
  octal(
    block.reduce((sum, byte) => sum + byte, 0),
    148,
    6,
  );
  block[154] = 0;
  return block;
}
