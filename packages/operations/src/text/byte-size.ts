/** Parses `20MB`, `20 MiB`, `1.5G`, `500 kB/s` or a bare number into bytes. Returns undefined for other text. */
export function byteSizeOf(text: string): number | undefined {
  const [, number, unit, binary] = /^(\d+(?:\.\d+)?) ?(?:([kmgt])(i)?)?b?(?:\/s)?$/i.exec(text.trim()) ?? [];
  const power = unit === undefined ? 0 : 1 + 'kmgt'.indexOf(unit.toLowerCase());
  return number === undefined ? undefined : Math.round(Number(number) * (binary === undefined ? 1000 : 1024) ** power);
}

/** Formats a size in decimal units, such as `20.5 MB`. */
export function formatByteSize(bytes: number): string {
  for (const [unit, size] of [
    ['GB', 1e9],
    ['MB', 1e6],
    ['kB', 1e3],
  ] as const)
    if (bytes >= size) return `${(bytes / size).toFixed(1)} ${unit}`;
  return `${bytes} B`;
}
