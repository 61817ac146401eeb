import { useEffect, useState } from 'preact/hooks';
import { RECORDING_BYTES_MAX, type Recording, readRecording } from '../../../src/shapes/recording.ts';
import type { ErrorText } from '../../api.ts';
import { bytes } from '../../format.ts';
import { FileField } from '../../parts/field.tsx';
import { Problem } from '../../parts/problem.tsx';
import type { PageProps } from '../../route.ts';
import { LiveGlass } from './live-glass.tsx';
import { RecordedGlass } from './recorded-glass.tsx';

const HOW_TO_RECORD = 'create one with: npm run sim -- --seed 7 --record seed-7.json';

/** `#/glass/TOPIC/N`: replication, live or from a recording. A recording is never uploaded. */
export function Glass({ route }: PageProps) {
  const [shown, setShown] = useState<{ recording?: Recording | undefined; error?: ErrorText }>({});
  const open = async (file: File | undefined) => {
    if (file === undefined) return;
    const read = await readRecordingFile(file);
    if (!('why' in read)) return setShown({ recording: read });
    setShown(({ recording }) => ({
      recording,
      error: { what: `The file ${file.name} is not a recording`, why: read.why, do: HOW_TO_RECORD },
    }));
  };
  useDrops(open);
  useEffect(() => setShown({}), [route.path.join('/')]);
  const chooser = <FileField label="Play a simulator recording, or drop it here" onChange={open} />;
  const problem = <Problem error={shown.error} />;
  if (shown.recording === undefined) return <LiveGlass path={route.path} chooser={chooser} problem={problem} />;
  return <RecordedGlass recording={shown.recording} chooser={chooser} problem={problem} onClose={() => setShown({})} />;
}

async function readRecordingFile(file: File): Promise<ReturnType<typeof readRecording>> {
  if (file.size > RECORDING_BYTES_MAX)
    return { why: `its size is ${bytes(file.size)}, and the limit is ${bytes(RECORDING_BYTES_MAX)}` };
  return await file.text().then(readRecording, () => ({ why: 'it cannot be read' }));
}

function useDrops(open: (file: File | undefined) => void): void {
  useEffect(() => {
    const over = (event: DragEvent) => event.dataTransfer?.types.includes('Files') && event.preventDefault();
    const drop = (event: DragEvent) => {
      over(event);
      open(event.dataTransfer?.files[0]);
    };
    addEventListener('dragover', over);
    addEventListener('drop', drop);
    return () => {
      removeEventListener('dragover', over);
      removeEventListener('drop', drop);
    };
  }, []);
}
