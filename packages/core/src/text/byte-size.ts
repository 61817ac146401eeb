const SIZE = /^(\d+(?:\.\d+)?|\.\d+)\s*(?:([kmgt])(i)?)?(?:b|bytes?)?(?:\/s|\/sec)?$/i;

/** Parses `20MB`, `20 MiB`, `1.5G`, `500 kB/s` or a bare number into bytes. Returns undefined for other text. */
export function byteSizeOf(text: string): number | undefined {
  const [, number, unit, binary] = SIZE.exec(text.trim()) ?? [];
  const power = unit === undefined ? 0 : 1 + 'kmgt'.indexOf(unit.toLowerCase());
  return number === undefined ? undefined : Math.round(Number(number) * (binary === undefined ? 1000 : 1024) ** power);
}
