import type { DescribedSubject } from '@moldau/operations/shapes';
import { COMPATIBILITY_LEVELS } from '@moldau/operations/terminal';
import { useState } from 'preact/hooks';
import { callApi, named } from '../../api.ts';
import { ChangeDialog, exists } from '../../parts/change.tsx';
import { Command } from '../../parts/command.tsx';
import { Choice } from '../../parts/field.tsx';
import { go } from '../../route.ts';
import { operands, shellLine, type Word } from '../../shell-line.ts';

interface Props {
  readonly shown: DescribedSubject;
  readonly onClose: () => void;
}

/** By the first word of a level. */
const MEANINGS: Readonly<Record<string, string>> = {
  BACKWARD: 'A new version must be able to read the records of',
  FORWARD: 'The records of a new version must be readable by',
  FULL: 'A new version must be able to read, and be read by,',
};

/** An empty level stands for that of the registry. */
function ownLevel({ compatibility }: DescribedSubject): string {
  return compatibility?.inherited === false ? compatibility.level : '';
}

function meaningOf(level: string): string {
  if (level === '') return "The subject's own config is deleted, including its policy.";
  if (level === 'NONE') return 'The registry accepts any new version, even one that breaks consumers.';
  const [direction, transitive] = level.split('_');
  return `${MEANINGS[direction!]} ${transitive ? 'every earlier version' : 'the previous version'}.`;
}

/** The registry has the TLS of the console. Without `--url`, the command would change a registry on the user's machine. */
function SchemasCommand({ of: { listener }, words }: { of: DescribedSubject; words: readonly Word[] }) {
  const address = listener?.replace(/^(?:0\.0\.0\.0|\[::\])?(?=:\d+$)/, location.hostname) ?? 'HOST:PORT';
  return <Command text={shellLine(['moldau', 'schemas', ...words, '--url', `${location.protocol}//${address}`])} />;
}

export function SetCompatibility({ shown, onClose }: Props) {
  const { subject } = shown;
  const [level, setLevel] = useState(ownLevel(shown));
  const path = `subjects/${named(subject)}`;
  const isChanged = level !== ownLevel(shown);
  const run = async () => {
    await callApi('PUT', `${path}/config`, { compatibility: level || null });
    return `Subject ${subject} has ${level ? `the level ${level}` : "the registry's level"}.`;
  };
  return (
    <ChangeDialog
      title={`Compatibility of ${subject}`}
      action="Apply"
      isReady={isChanged}
      run={run}
      isMade={async () => ownLevel(await callApi('GET', path)) === level}
      onClose={onClose}
    >
      <Choice label="level" options={[['', 'inherited'], ...COMPATIBILITY_LEVELS]} value={level} onChange={setLevel} />
      <p>{level === '' && !isChanged ? "The subject has the registry's level." : meaningOf(level)}</p>
      <SchemasCommand
        of={shown}
        words={['config', operands(subject), level ? ['--compatibility', level] : '--reset']}
      />
    </ChangeDialog>
  );
}

export function DeleteSubject({ shown, onClose }: Props) {
  const { subject, version, versions } = shown;
  const [scope, setScope] = useState(versions.length > 1 ? 'one' : 'all');
  const isAll = scope === 'all';
  const path = `subjects/${named(subject)}`;
  const run = async () => {
    await callApi('DELETE', isAll ? path : `${path}/versions/${version}`);
    return `Deleted ${isAll ? 'subject' : `version ${version} of`} ${subject}.`;
  };
  return (
    <ChangeDialog
      title={`Delete from ${subject}`}
      action="Delete"
      confirmation={subject}
      run={run}
      isMade={async () => !(await exists(isAll ? path : `${path}?version=${version}`))}
      onDone={() => go(isAll ? ['schemas'] : ['schemas', subject])}
      onClose={onClose}
    >
      {versions.length > 1 && (
        <Choice
          label="what to delete"
          options={[
            ['one', `version ${version}`],
            ['all', 'all versions'],
          ]}
          value={scope}
          onChange={setScope}
        />
      )}
      <p>
        The deletion is soft, so existing records stay readable. New versions are no longer checked against a deleted
        one, and a producer that looks it up fails unless it may register it again.
      </p>
      <SchemasCommand of={shown} words={['delete', operands(subject, !isAll && version)]} />
    </ChangeDialog>
  );
}
