import type { MirrorRow, MirrorTopicRow } from '../shapes/index.ts';
import { formatDuration } from '../text/duration.ts';

/** A mirror counts as lagging beyond this time, like in the alert. */
const LAG_MS_MAX = 5 * 60_000;

/** The broker's message for these faults ends with a remedy, which lacks the commands. */
const FAULTS_WITH_REMEDY = ['deletions-missed', 'old-format', 'recreated'];

/** Returns the cause of a fault, and its remedy as an indented line. */
export function mirrorFaultLines(fault: string, message: string, mirror: string, topic: string): string[] {
  const cause = FAULTS_WITH_REMEDY.includes(fault) ? message.replace(/; [^;]*$/, '') : message;
  return [cause, `  ${mirrorRemedy(fault, mirror, topic)}`];
}

/** What an operator does about each fault. */
function mirrorRemedy(fault: string, mirror: string, topic: string): string {
  const deletion = 'delete the topic here to copy it again, which loses the records that the source no longer has';
  const copyAgain = `${deletion}, or keep it with moldau mirror failover ${mirror} ${topic}`;
  const remedies: Readonly<Record<string, string>> = {
    diverged: `moldau mirror resync ${mirror} ${topic} shows which records must be discarded to continue`,
    recreated: copyAgain,
    unsupported: copyAgain,
    'old-format': `set a later start with moldau mirror alter ${mirror} --start TIME, and run moldau mirror resume ${mirror} ${topic}`,
    'deletions-missed': `${copyAgain}, or accept stale keys with moldau mirror resume ${mirror} ${topic} --force; if a whole copy takes longer than delete.retention.ms, first raise that on the source, or the mirror's --max-rate`,
    secret: `give all brokers the same mirror.secret.file, or send the credentials again with moldau mirror alter ${mirror} --source-config FILE`,
  };
  return remedies[fault] ?? `moldau mirror resume ${mirror} ${topic} tries again`;
}

/** Returns one line, with its remedy, for each kind of trouble in each mirror. */
export function mirrorFindings(mirrors: readonly MirrorRow[]): { problems: string[]; warnings: string[] } {
  const [problems, warnings]: [string[], string[]] = [[], []];
  for (const { name, topics, problems: reported } of mirrors) {
    for (const fault of new Set(topics.flatMap(({ faults }) => faults))) {
      const stopped = topics.filter(({ faults }) => faults.includes(fault));
      const remedy = mirrorRemedy(fault, name, stopped[0]!.name);
      problems.push(`mirror ${name} has stopped copying ${namesOf(stopped)} with the fault ${fault}: ${remedy}`);
    }
    const late = topics.filter(({ lateRecords }) => lateRecords > 0);
    if (late.length > 0)
      problems.push(
        `the source of mirror ${name} has records in ${namesOf(late)} that were not copied before the promotion: if you have gone back to the source, they are expected and must not be sent here again, and moldau mirror delete ${name} ends this finding; otherwise stop the producers there, and see "Late records" in the runbook`,
      );
    const copying = topics.filter(({ state, faults }) => state === 'mirroring' && faults.length === 0);
    const failing = copying.filter(({ message }) => message !== '');
    if (failing.length > 0) warnings.push(`mirror ${name} cannot fetch ${namesOf(failing)}: ${failing[0]!.message}`);
    const lagging = copying.filter(({ lagMs }) => (lagMs ?? 0) > LAG_MS_MAX);
    if (lagging.length > 0)
      warnings.push(
        `mirror ${name} is more than ${formatDuration(LAG_MS_MAX)} behind in ${namesOf(lagging)}: moldau mirror describe ${name} shows its progress`,
      );
    const paused = topics.filter(({ state }) => state === 'paused');
    if (paused.length > 0)
      warnings.push(`mirror ${name} is paused for ${namesOf(paused)}: moldau mirror resume ${name} --all continues`);
    for (const problem of reported) warnings.push(`mirror ${name}: ${problem}`);
  }
  return { problems, warnings };
}

function namesOf(topics: readonly MirrorTopicRow[]): string {
  return `${topics[0]!.name}${topics.length > 1 ? ` and ${topics.length - 1} more` : ''}`;
}
