import { readFileSync } from 'node:fs';

interface Report {
  readonly userLimits?: { readonly open_files?: { readonly soft: number | 'unlimited' } };
}

let limit: number | undefined;

/** `ulimit -n` of this process, which Node raises to the hard limit at its start. Infinity if there is none, or it is unknown. */
export function descriptorLimit(): number {
  return knownDescriptorLimit() || Number.POSITIVE_INFINITY;
}

/** The same, but NaN if it is unknown. */
export function knownDescriptorLimit(): number {
  if (limit === undefined) {
    const reported = fromProc() ?? fromReport();
    limit = reported === 'unlimited' ? Number.POSITIVE_INFINITY : Number(reported);
  }
  return limit;
}

function fromProc(): string | undefined {
  try {
    return /^Max open files +(\w+)/m.exec(readFileSync('/proc/self/limits', 'latin1'))?.[1];
  } catch {
    return undefined;
  }
}

/**
 * Reads the limit from Node's diagnostic report, which is slower than /proc but also works on macOS. Without
 * `excludeNetwork` the report looks up the host name of every socket.
 */
function fromReport(): number | string | undefined {
  const report = process.report as typeof process.report & { excludeNetwork: boolean };
  const { excludeNetwork } = report;
  report.excludeNetwork = true;
  const { userLimits } = report.getReport() as Report;
  report.excludeNetwork = excludeNetwork;
  return userLimits?.open_files?.soft;
}
