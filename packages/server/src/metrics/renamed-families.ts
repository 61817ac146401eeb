import type { Family, Sample } from './family.ts';
import { RENAMED_LABELS } from './table/deprecated-metrics.ts';
import { metricTable } from './table/metric-table.ts';

const MS_PER_SECOND = 1000;

/** Exports each deprecated family under its replacement too. Values of a name with `_ms` are converted to seconds. */
export function* withReplacements(families: Iterable<Family>): Generator<Family> {
  for (const family of families) {
    const replacement = metricTable.get(family.name)?.replacedBy;
    if (replacement === undefined) {
      yield family;
      continue;
    }
    const samples = [...family.samples];
    const divisor = /_ms(_|$)/.test(family.name) ? MS_PER_SECOND : 1;
    yield { name: replacement, samples: samples.map((sample) => converted(sample, divisor)) };
    yield { name: family.name, samples };
  }
}

/** In a histogram the unit applies to the sum and to the bucket bounds. The other lines count observations. */
function converted([value, labels = {}, suffix = '']: Sample, divisor: number): Sample {
  const renamed = Object.entries(labels).map(([label, text]) => [
    RENAMED_LABELS[label] ?? label,
    label === 'le' && typeof text === 'number' ? text / divisor : text,
  ]);
  return [suffix === '' || suffix === '_sum' ? value / divisor : value, Object.fromEntries(renamed), suffix];
}
