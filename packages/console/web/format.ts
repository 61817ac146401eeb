// Formats numbers and untrusted text. An unknown value is shown as a dash, never as 0.

type Known = number | null | undefined;

export const UNKNOWN = '–';

const BYTE_UNITS = ['B', 'kB', 'MB', 'GB', 'TB', 'PB'];

/** Characters that are invisible or change how adjacent text is shown, and unpaired surrogates. */
const hidden = /[\p{Cc}\p{Cs}\p{Bidi_Control}\u200b\u2028\u2029\ufeff]/gu;

/** Formats a whole number, as in `1,204`. It avoids `Intl`, whose first use is as slow as rendering the first table. */
export function count(value: Known): string {
  if (value == null) return UNKNOWN;
  return (Math.sign(value) * Math.round(Math.abs(value))).toString().replace(/\B(?=(?:\d{3})+$)/g, ',');
}

/** `1 topic`, `1,204 partitions`. */
export function counted(value: number, one: string, many = `${one}s`): string {
  return `${count(value)} ${value === 1 ? one : many}`;
}

/** `orders-3`. */
export function partitionName({ topic, partition }: { readonly topic: string; readonly partition: number }): string {
  return `${topic}-${partition}`;
}

export function bytes(value: Known): string {
  if (value == null) return UNKNOWN;
  let [scaled, unit] = [value, 0];
  for (; scaled >= 999.5 && unit < BYTE_UNITS.length - 1; unit++) scaled /= 1000;
  if (unit === 0) return `${value > 0 && value < 1 ? '<1' : Math.round(value)} B`;
  return `${scaled.toFixed(scaled < 99.95 ? 1 : 0)} ${BYTE_UNITS[unit]}`;
}

/** Formats bytes per second. */
export function rate(value: Known): string {
  return value == null ? UNKNOWN : `${bytes(value)}/s`;
}

/** Formats a count per second. */
export function perSecond(value: Known): string {
  if (value == null) return UNKNOWN;
  return `${value > 0 && value < 1 ? '<1' : count(value)}/s`;
}

/** Formats a ratio from 0 to 1. Only exactly 0 and 1 are shown as 0 % and 100 %. */
export function share(part: Known): string {
  if (part == null || !Number.isFinite(part)) return UNKNOWN;
  if (part > 0 && part < 0.01) return '<1 %';
  if (part > 0.99 && part < 1) return '>99 %';
  return `${Math.round(part * 100)} %`;
}

export function duration(ms: Known): string {
  if (ms == null) return UNKNOWN;
  if (ms > 0 && ms < 9.95) return ms < 0.1 ? '<0.1 ms' : `${Number(ms.toFixed(1))} ms`;
  if (ms < 999.5) return ms <= 0 ? '0 s' : `${Math.round(ms)} ms`;
  const seconds = Math.round(ms / 1000);
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  if (minutes === 0) return `${seconds} s`;
  if (hours === 0) return `${minutes} min`;
  if (hours < 24) return minutes % 60 === 0 ? `${hours} h` : `${hours} h ${minutes % 60} min`;
  return hours % 24 === 0 ? `${count(hours / 24)} d` : `${count(Math.floor(hours / 24))} d ${hours % 24} h`;
}

/** Formats the time of day in the browser's time zone. */
export function clock(ms: number, withMillis = false): string {
  const date = new Date(ms);
  const time = [date.getHours(), date.getMinutes(), date.getSeconds()].map((part) => padded(part)).join(':');
  return withMillis ? `${time}.${padded(date.getMilliseconds(), 3)}` : time;
}

/** Formats date and time in the browser's time zone. A timestamp outside the range of dates stays a number. */
export function moment(ms: Known, withMillis = false): string {
  if (ms == null || ms < 0) return UNKNOWN;
  const date = new Date(ms);
  if (Number.isNaN(date.getTime())) return String(ms);
  return `${date.getFullYear()}-${padded(date.getMonth() + 1)}-${padded(date.getDate())} ${clock(ms, withMillis)}`;
}

/** Formats a time, with the date unless it is today. */
export function recently(ms: number): string {
  return new Date(ms).toDateString() === new Date().toDateString() ? clock(ms) : moment(ms);
}

/** `UTC`, `UTC+01:00`: the zone in which times are shown and typed. */
export function zone(): string {
  const minutes = -new Date().getTimezoneOffset();
  const distance = Math.abs(minutes);
  if (minutes === 0) return 'UTC';
  return `UTC${minutes > 0 ? '+' : '−'}${padded(Math.floor(distance / 60))}:${padded(distance % 60)}`;
}

/** Makes every character of untrusted text visible, as in `␀` or `\u202e`. */
export function visible(text: string, keepsLines = false): string {
  return text.replace(hidden, (character) => {
    const code = character.charCodeAt(0);
    if (keepsLines && (character === '\n' || character === '\t')) return character;
    return code < 0x20 ? String.fromCharCode(0x2400 + code) : `\\u${code.toString(16).padStart(4, '0')}`;
  });
}

function padded(value: number, length = 2): string {
  return String(value).padStart(length, '0');
}
