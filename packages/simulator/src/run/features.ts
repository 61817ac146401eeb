import type { SeededRandom } from '../kernel/seeded-random.ts';

/** What a run may have besides replicated topics, consumer groups and the common faults. */
export const features = [
  'voters',
  'balancer',
  'directories',
  'tiering',
  'mirrors',
  'queues',
  'compaction',
  'transactions',
  'transactional run',
  'ACLs',
  'processing',
  'registry',
  'connectors',
] as const;
export type Feature = (typeof features)[number];

/** The features of the pair table. The others have topics of their own, on which most features never act. */
export const pairedFeatures: readonly Feature[] = features.filter(
  (feature) => feature !== 'processing' && feature !== 'registry' && feature !== 'connectors',
);

/** The result of a run's draw. */
export interface Draw {
  readonly features: ReadonlySet<Feature>;
  /** The cluster has static voters and no balancer, as one of version 0.1 may. */
  readonly isStatic: boolean;
  readonly hasFaults: boolean;
  /** A majority of the voters is destroyed. */
  readonly hasDisaster: boolean;
  /** The applications use the SDK over Kafka's protocol. */
  readonly usesKafka: boolean;
}

/** The probability of each part of a draw. What is missing is never drawn, and faults always are. */
type Odds = Partial<Record<Feature | 'static' | 'disaster' | 'calm' | 'Kafka', number>>;

const SWARM: Odds = {
  ...Object.fromEntries(features.map((feature) => [feature, 0.5])),
  processing: 0.25, // Its many partitions make a seed slow.
  registry: 0.25,
  connectors: 0.25,
  static: 0.06,
  Kafka: 1 / 3,
};
const COMMON: Odds = { compaction: 1, transactions: 1, ACLs: 1 / 3 };
const STATIC: Odds = { ...COMMON, static: 1 };
const RESIZING: Odds = { ...COMMON, voters: 1, balancer: 1 };

/** The presets of the draw. The first is the default. */
const presets = {
  swarm: SWARM,
  everything: Object.fromEntries(features.map((feature) => [feature, 1])),
  static: STATIC,
  calm: { ...SWARM, calm: 1 },
  resizing: RESIZING,
  disaster: { ...RESIZING, disaster: 1 },
  'transactional-run': { ...STATIC, 'transactional run': 1 },
  'log-dirs': { ...RESIZING, static: 2 / 3, directories: 1 },
  mirror: { ...STATIC, mirrors: 1 },
  queue: { ...STATIC, queues: 1, tiering: 0.5 },
  tiered: { ...STATIC, tiering: 1 },
  'kafka-transport': { ...STATIC, Kafka: 1, 'transactional run': 0.5 },
  processing: { static: 1, processing: 1, Kafka: 1 / 3 },
  registry: { static: 0.5, registry: 1, ACLs: 1 / 3 },
  connectors: { static: 1, connectors: 1, Kafka: 1 / 3 },
} satisfies Record<string, Odds>;

export type Profile = keyof typeof presets;
export const profiles = Object.keys(presets) as [Profile, ...Profile[]];

/** With `only`, the run has exactly these features, and the profile decides the rest. */
export function drawFeatures(random: SeededRandom, profile: Profile, only?: readonly Feature[]): Draw {
  const odds: Odds = presets[profile];
  const isDrawn = (part: keyof Odds) => random.fork(part).chance(odds[part] ?? 0);
  const needsResizing = (feature: Feature) => feature === 'voters' || feature === 'balancer';
  const isStatic = isDrawn('static') && !only?.some(needsResizing);
  const drawn = only ?? features.filter((feature) => isDrawn(feature) && !(isStatic && needsResizing(feature)));
  return {
    features: new Set(drawn),
    isStatic,
    hasFaults: !isDrawn('calm'),
    hasDisaster: isDrawn('disaster'),
    usesKafka: isDrawn('Kafka'),
  };
}
