import { MINUTE, type Settings } from './setting.ts';

/** The balancer of the active controller. It runs only in a cluster at level 1 of `operations.version`. */
// biome-ignore format: one line of properties and one line of description per setting
export const balancerSettings = {
  'balancer.mode': { type: 'enum', default: 'full', allowed: ['off', 'heal', 'full'], scope: 'cluster-wide', moldauOnly: true,
    meaning: 'What the balancer does by itself. `heal` replaces lost replicas, raises replication factors and separates racks. `full` also relieves full disks and evens out replicas and leaders. Decommissioning works in every mode. An upgraded cluster starts with `heal`.' },
  'balancer.node.lost.ms': { type: 'long', default: 15 * MINUTE, min: 1, scope: 'cluster-wide', moldauOnly: true,
    meaning: 'Time after which an absent node counts as lost, so that its replicas and its vote go to other nodes.' },
  'balancer.rate': { type: 'long', default: 50_000_000, min: 1, unit: 'bytes', scope: 'cluster-wide', moldauOnly: true,
    meaning: 'Bytes per second that the balancer copies from or to one broker, in addition to what is being produced to the moving partitions.' },
  'balancer.moves.per.broker': { type: 'int', default: 2, min: 1, scope: 'cluster-wide', moldauOnly: true,
    meaning: 'Maximum number of replicas that the balancer copies at a time from or to one broker.' },
  'balancer.disk.max.percent': { type: 'int', default: 80, min: 1, max: 100, scope: 'cluster-wide', moldauOnly: true,
    meaning: 'The balancer fills no disk beyond this percentage. It moves replicas away from a disk that is 5 points above it.' },
  'balancer.sizes.required': { type: 'boolean', default: true, scope: 'cluster-wide', moldauOnly: true,
    meaning: 'Whether a move or a decommission waits until the brokers have reported their free space and the sizes of their replicas. With `false`, a move may fill a disk whose size is unknown.' },
  'balancer.move.stall.ms': { type: 'long', default: 5 * MINUTE, min: 10_000, scope: 'cluster-wide', moldauOnly: true,
    meaning: 'Time after which the balancer gives up a copy that makes no progress, and chooses another target.' },
  'balancer.min.replication.factor': { type: 'int', default: 1, min: 1, scope: 'cluster-wide', moldauOnly: true,
    meaning: 'The balancer adds replicas to partitions that have fewer than this. Internal topics get three replicas once there are three brokers, unless their own setting is given.' },
} as const satisfies Settings;
