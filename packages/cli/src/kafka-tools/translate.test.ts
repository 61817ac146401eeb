import { expect, test } from 'vitest';
import { translate } from './translate.ts';

// biome-ignore format: theirs, ours
test.each([
  ['kafka-topics.sh --bootstrap-server k:9092 --create --if-not-exists --topic web --partitions 3 --replication-factor=1 --config a=b',
    'topics create web --if-not-exists --partitions 3 --replication-factor 1 --config a=b --bootstrap k:9092'],
  ['kafka-topics.sh --list --bootstrap-server k:9092', 'topics list --internal --bootstrap k:9092'],
  ['kafka-topics.sh --describe', 'topics describe'],
  ['kafka-topics.sh --delete --if-exists --topic web', 'topics delete web --if-exists'],
  ['kafka-configs.sh --alter --entity-type topics --entity-name web --add-config retention.ms=1,cleanup.policy=[compact,delete]',
    'configs alter topic web --set retention.ms=1 --set cleanup.policy=compact,delete'],
  ['kafka-console-producer.sh --broker-list k:1 --topic web --property parse.key=true --property key.separator=: --producer-property linger.ms=1',
    'produce web --create --key-separator : --set linger.ms=1 --bootstrap k:1'],
  ['kafka-console-consumer.sh --topic web --from-beginning --timeout-ms 500 --property print.key=true --property key.separator=-',
    'consume web --format %k-%s --from-beginning --timeout 500'],
  ['kafka-consumer-groups.sh --describe --group bills', 'groups describe bills'],
  ['kafka-consumer-groups.sh --reset-offsets --group bills --topic web:0 --to-earliest --execute',
    'groups reset-offsets bills --topic web:0 --to-earliest --execute'],
  ['kafka-consumer-groups.sh --reset-offsets --group a --group b --all-topics --to-earliest --dry-run',
    'groups reset-offsets a --and-group b --all-topics --to-earliest'],
  ['kafka-consumer-groups.sh --delete --group a --group b --execute', 'groups delete a b'],
  ['kafka-topics.sh --describe --topic web --topic web --exclude-internal', 'topics describe web'],
  ['kafka-configs.sh --describe --topic web --all', 'configs describe topic web --all'],
  ['kafka-configs.sh --alter --entity-type brokers --entity-default --delete-config a,b', 'configs alter broker --remove a --remove b'],
  ['kafka-console-producer.sh --topic web --property parse.key=TRUE --property key.separator=:', 'produce web --create --key-separator :'],
  ['kafka-broker-api-versions.sh --bootstrap-server k:1', 'brokers list --bootstrap k:1'],
])('%s', (theirs, ours) => {
  expect(translate(theirs.split(' '))).toEqual(ours.split(' '));
});

// biome-ignore format: what was typed, what is said
test.each([
  ['kafka-topics.sh --list --zookeeper z:1', /^kafka-topics.sh --zookeeper: unsupported option; the supported options are --create .* --bootstrap-server/],
  ['kafka-topics.sh --topic', /^kafka-topics.sh --topic requires a value$/],
  ['kafka-topics.sh --create', /^--topic is missing$/],
  ['kafka-topics.sh --list --create', /^give exactly one action: --create /],
  ['kafka-console-producer.sh --topic a --property schema.registry.url=x', /^--property schema.registry.url: unsupported property/],
  ['kafka-consumer-groups.sh --reset-offsets --group a --all-topics --to-earliest --dry-run --execute', /^--dry-run and --execute contradict/],
  ['kafka-consumer-groups.sh --delete --group a --dry-run', /^--dry-run does not apply to --delete$/],
  ['kafka-consumer-groups.sh --delete --group a --topic web', /^--topic does not apply to --delete$/],
  ['kafka-consumer-groups.sh --delete-offsets --group a --topic web --dry-run', /^--dry-run does not apply to --delete-offsets$/],
  ['kafka-consumer-groups.sh --delete-offsets --group a --group b --topic web', /^--group can be given only once$/],
  ['kafka-topics.sh --delete --topic a --topic b', /^--topic can be given only once$/],
  ['kafka-topics.sh --create --topic a --topic b', /^--topic can be given only once$/],
  ['kafka-topics.sh --alter --topic a --partitions 2 --config a=b', /^--config does not apply to --alter$/],
  ['kafka-topics.sh --list --bootstrap-server a:1 --broker-list b:1', /^--bootstrap-server and --broker-list contradict/],
  ['kafka-console-producer.sh --topic a --topic b', /^--topic can be given only once$/],
  ['kafka-console-producer.sh --topic a --property parse.key=yes', /^--property parse.key=yes: expected true or false$/],
  ['kafka-console-consumer.sh --topic a --topic b', /^--topic can be given only once$/],
  ['kafka-console-consumer.sh --topic a --group a --consumer-property group.id=b', /^--group a and group.id=b contradict/],
  ['kafka-configs.sh --alter --entity-type brokers --entity-name 1 --entity-default --add-config a=b', /one --entity-name or --entity-default for each --entity-type/],
  ['kafka-configs.sh --alter --entity-type brokers --entity-name= --add-config a=b', /^--entity-name is empty/],
  ['kafka-configs.sh --alter --entity-type topics --entity-name a --entity-type groups --entity-name b --add-config a=b', /^only users and clients can be combined/],
  ['kafka-configs.sh --describe --topic a --add-config a=b', /^--add-config does not apply to --describe$/],
  ['kafka-configs.sh --alter --user a --add-confg=SCRAM-SHA-512=[password=a-secret]', /^kafka-configs.sh --add-confg: unsupported option/],
  ['kafka-dump-log.sh --files a', /^kafka-dump-log.sh is not supported; the supported tools are kafka-topics.sh /],
])('%s is rejected in one line', (typed, said) => {
  expect(() => translate(typed.split(' '))).toThrow(said);
});
