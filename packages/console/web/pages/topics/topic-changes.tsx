import type { DescribedTopic, DescribedTopics } from '@moldau/operations/shapes';
import { useState } from 'preact/hooks';
import { callApi, HttpError, named, toHttpError } from '../../api.ts';
import { counted, visible } from '../../format.ts';
import { ChangeDialog, exists } from '../../parts/change.tsx';
import { useConsequences, Warnings } from '../../parts/consequences.tsx';
import { Field } from '../../parts/field.tsx';
import { tryParse, typedNumber, typedPairs } from '../../typed.ts';
import { useQuery } from '../../use-query.ts';

interface Props {
  readonly names: readonly string[];
  readonly onClose: () => void;
  readonly onDone: () => void;
}

export function DeleteTopics({ names, onClose, onDone }: Props) {
  const outlook = useConsequences({ action: 'delete-topics', names });
  const remove = async () => {
    const isGone = (error: unknown) => names.length > 1 && toHttpError(error).status === 404;
    await inTurn(names, (name) =>
      callApi('DELETE', `topics/${named(name)}`).catch((error) => isGone(error) || Promise.reject(error)),
    );
    return `Deleted ${wordsFor(names)}.`;
  };
  return (
    <ChangeDialog
      title={`Delete ${wordsFor(names)}`}
      action="Delete"
      confirmation={names.length === 1 ? names[0]! : wordsFor(names)}
      command={['topics', 'delete', names]}
      run={outlook.guard(remove)}
      isMade={async () => !(await exists(`topics/${named(names.at(-1)!)}`))}
      onDone={onDone}
      onClose={onClose}
    >
      <p>All records of {visible(names.join(', '))} will be deleted from every broker. This cannot be undone.</p>
      <Warnings of={outlook} />
    </ChangeDialog>
  );
}

/** Validates the change for all topics before applying it to any. */
export function ChangeSettings({ names, onClose, onDone }: Props) {
  const [text, setText] = useState('');
  const { value: pairs = [], fault } = tryParse(() => typedPairs(text, 'setting'));
  const change = (name: string, validateOnly: boolean) =>
    callApi('PATCH', `configs/topic/${named(name)}`, { set: Object.fromEntries(pairs), validateOnly });
  const check = async () => {
    for (const name of names) await change(name, true);
    return true;
  };
  const checked = useQuery(pairs.length > 0 ? text : undefined, check, { delayMs: 200 });
  const outlook = useConsequences(
    pairs.length > 0 && { action: 'configure-topics', names, set: Object.fromEntries(pairs) },
  );
  return (
    <ChangeDialog
      title={`Settings of ${wordsFor(names)}`}
      action="Save"
      fault={fault ?? checked.error}
      isReady={checked.value === true}
      command={['configs', 'alter', 'topic', names[0], pairs.map((pair) => ['--set', pair.join('=')])]}
      run={outlook.guard(() =>
        inTurn(names, (name) => change(name, false)).then(() => `Changed the settings of ${wordsFor(names)}.`),
      )}
      isMade="it is safe to save again"
      onDone={onDone}
      onClose={onClose}
    >
      <Field
        label="one name=value per line"
        lines={4}
        placeholder="retention.ms=86400000"
        value={text}
        onChange={setText}
        isMono
      />
      {names.length > 1 && <p class="quiet">For {visible(names.join(', '))}. The command takes one topic at a time.</p>}
      <Warnings of={outlook} />
    </ChangeDialog>
  );
}

export function AddPartitions({ topic, onClose }: { topic: DescribedTopic; onClose: () => void }) {
  const [before] = useState(topic.partitionCount);
  const [text, setText] = useState(String(before + 1));
  const { value: partitions, fault } = tryParse(() => typedNumber(text, 'greater number of partitions', before + 1));
  const path = `topics/${named(topic.name)}`;
  const outlook = useConsequences(
    partitions !== undefined && { action: 'add-partitions', names: [topic.name], partitions },
  );
  return (
    <ChangeDialog
      title={`Add partitions to ${topic.name}`}
      action="Add"
      fault={fault}
      confirmation={outlook.isRejected ? topic.name : undefined}
      command={['topics', 'alter', topic.name, '--partitions', partitions ?? 'N', outlook.isRejected && '--force']}
      run={outlook.guard(() =>
        callApi('PATCH', path, { partitions }).then(() => `Topic ${topic.name} has ${partitions} partitions.`),
      )}
      isMade={async () => (await callApi<DescribedTopics>('GET', path)).topics[0]?.partitionCount === partitions}
      onClose={onClose}
    >
      <p>
        It has {counted(before, 'partition')}. Partitions cannot be removed later, and existing keys may map to
        different partitions.
      </p>
      <Field label="total partitions" value={text} onChange={setText} />
      <Warnings of={outlook} />
    </ChangeDialog>
  );
}

function wordsFor(names: readonly string[]): string {
  return names.length === 1 ? `topic ${names[0]}` : `${names.length} topics`;
}

/** Changes the topics one by one. It stops at the first error, and reports which topics were already changed. */
async function inTurn(names: readonly string[], change: (name: string) => Promise<unknown>): Promise<void> {
  for (const [index, name] of names.entries()) {
    try {
      await change(name);
    } catch (error) {
      const httpError = toHttpError(error);
      if (index === 0) throw httpError;
      const what = `Done for ${names.slice(0, index).join(', ')}, but not for ${name}: ${httpError.what}`;
      throw new HttpError(httpError.status, { ...httpError, what });
    }
  }
}
