const IPV4 = /^\d{1,3}(?:\.\d{1,3}){3}$/;
const IPV4_IN_IPV6 = /^::ffff:(?=\d+\.)/i;

/**
 * The host of `host:port`, `[host]:port` or a bare host, as Java writes it, for entries that were made for Kafka hold that:
 * IPv6 with all eight groups, and IPv4 as itself where it came to a socket of both families.
 */
export function clientHost(address: string): string {
  const inBrackets = /^\[(.*)\](?::\d+)?$/.exec(address)?.[1];
  const host = (inBrackets ?? address).replace(IPV4_IN_IPV6, '');
  const withoutPort = /^([^:]*)(?::\d+)?$/.exec(host)?.[1];
  return withoutPort ?? groupsOf(host)?.join(':') ?? host;
}

/** Whether the host of an entry means this client: its address, or a range around it, as `10.0.0.0/8`. */
export function coversHost(ofEntry: string, host: string): boolean {
  if (ofEntry === host) return true;
  if (!ofEntry.includes('/')) return ofEntry.includes(':') && clientHost(ofEntry) === host;
  const [range, own] = [hostRange(ofEntry), bitsOf(host)];
  return range !== undefined && range.width === own?.length && own.startsWith(range.prefix);
}

/** Whether any client can have this host of an entry. Host names are never resolved. */
export function canMatchHost(ofEntry: string): boolean {
  if (ofEntry === '*') return true;
  if (ofEntry.includes('/')) return hostRange(ofEntry) !== undefined;
  const host = clientHost(ofEntry);
  const isAddress = IPV4.test(host)
    ? host.split('.').every((octet) => String(Number(octet) % 256) === octet)
    : groupsOf(host) !== undefined;
  return isAddress && !/^[0.:]+$/.test(host) && coversHost(ofEntry, host);
}

/** The bits that all its addresses begin with, and how many an address has. Undefined: it is no range. */
export function hostRange(text: string): { readonly prefix: string; readonly width: number } | undefined {
  const [, first = '', length] = /^(.*)\/(\d{1,3})$/.exec(text) ?? [];
  const bits = bitsOf(first);
  if (bits === undefined || ![32, 128].includes(bits.length) || Number(length) > bits.length) return undefined;
  return { prefix: bits.slice(0, Number(length)), width: bits.length };
}

/** The eight groups of an IPv6 address, without noughts in front. */
function groupsOf(host: string): string[] | undefined {
  const halves = host.replace(/%.*/, '').split('::');
  const [front = [], back = []] = halves.map((half) => (half === '' ? [] : half.split(':')));
  const left = halves.length === 2 ? Math.max(0, 8 - front.length - back.length) : 0;
  const groups = [...front, ...Array<string>(left).fill('0'), ...back];
  if (halves.length > 2 || groups.length !== 8 || !groups.every((group) => /^[\da-f]{1,4}$/i.test(group)))
    return undefined;
  return groups.map((group) => Number.parseInt(group, 16).toString(16));
}

function bitsOf(host: string): string | undefined {
  const [parts, radix, width] = IPV4.test(host) ? [host.split('.'), 10, 8] : [groupsOf(host), 16, 16];
  return parts?.map((part) => Number.parseInt(part, radix).toString(2).padStart(width, '0')).join('');
}
