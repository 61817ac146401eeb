import type { ChangedTopic, NewTopic as NewTopicShape } from '@moldau/operations/shapes';
import { callApi, named } from '../../api.ts';
import { counted } from '../../format.ts';
import { ChangeDialog, exists } from '../../parts/change.tsx';
import { Field, useForm } from '../../parts/field.tsx';
import { go } from '../../route.ts';
import { tryParse, typedDuration, typedNumber, typedPairs } from '../../typed.ts';
import { useDryRun } from '../../use-query.ts';

const BLANK = { name: '', partitions: '', replicas: '', retention: '', settings: '' };

const TAKEN = { what: 'A topic with this name already exists', do: 'choose another name' };

/** The controller validates the topic while the user types. */
export function NewTopic({ onClose }: { onClose: () => void }) {
  const { form, bound } = useForm(BLANK);
  const { value: topic, fault } = tryParse(() => topicOf(form));
  const tried = useDryRun<ChangedTopic>(
    'POST',
    'topics',
    form.name !== '' && topic && { ...topic, validateOnly: true },
  );
  const command = topic && [
    ...['topics', 'create', topic.name || 'NAME'],
    topic.partitions !== undefined && ['--partitions', topic.partitions],
    topic.replicationFactor !== undefined && ['--replication-factor', topic.replicationFactor],
    Object.entries(topic.configs ?? {}).map(([name, value]) => ['--config', `${name}=${value}`]),
  ];
  const create = async () => {
    const made = await callApi<ChangedTopic>('POST', 'topics', topic);
    return `Created topic ${made.name} with ${counted(made.partitions, 'partition')}.`;
  };
  return (
    <ChangeDialog
      title="New topic"
      action="Create"
      fault={fault ?? (tried.error?.code === 'TOPIC_ALREADY_EXISTS' ? TAKEN : tried.error)}
      isReady={form.name !== ''}
      command={command}
      run={create}
      isMade={() => exists(`topics/${named(form.name)}`)}
      onDone={() => go(['topics', form.name])}
      onClose={onClose}
    >
      <Field label="name" {...bound('name')} />
      <div class="toolbar">
        <Field
          label="partitions"
          size={10}
          placeholder={String(tried.value?.partitions ?? 'default')}
          {...bound('partitions')}
        />
        <Field
          label="replicas"
          size={10}
          placeholder={String(tried.value?.replicationFactor ?? 'default')}
          {...bound('replicas')}
        />
        <Field label="retention, such as 12 h or 7 d" placeholder="default" isWide {...bound('retention')} />
      </div>
      <Field
        label="more settings, one name=value per line"
        lines={2}
        placeholder="cleanup.policy=compact"
        isMono
        {...bound('settings')}
      />
    </ChangeDialog>
  );
}

function topicOf({ name, partitions, replicas, retention, settings }: typeof BLANK): NewTopicShape {
  const configs = typedPairs(settings, 'setting');
  if (retention !== '') configs.unshift(['retention.ms', String(typedDuration(retention))]);
  return {
    name,
    ...(partitions !== '' && { partitions: typedNumber(partitions, 'number of partitions', 1) }),
    ...(replicas !== '' && { replicationFactor: typedNumber(replicas, 'number of replicas', 1) }),
    configs: Object.fromEntries(configs),
  };
}
