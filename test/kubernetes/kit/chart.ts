import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { helmProgram } from '../../kit/conda-programs.ts';
import { runProgram } from '../../kit/run-program.ts';
import { Skipped } from '../../kit/skipped.ts';

export const CHART = join(import.meta.dirname, '../../../deploy/helm/moldau');

// biome-ignore lint/suspicious/noExplicitAny: the API server checks the shapes in `npm run kubernetes`
export type Manifest = Record<string, any>;

/** The Helm program. If it is undefined, the tests of the chart are skipped. */
export const helm = await helmProgram().catch((error) => {
  if (!(error instanceof Skipped)) throw error;
  process.stderr.write(`SKIPPED: the tests of the Helm chart need helm, and ${error.message}\n`);
  return undefined;
});

/** Runs `helm template` for the release `moldau` in the namespace `streams`. Text is a values file as a user wrote it. */
export async function renderChart(chart: string, values: object | string, ...options: string[]): Promise<string> {
  const words = ['template', 'moldau', chart, '--namespace', 'streams', '--values', '-', ...options];
  const input = Buffer.from(typeof values === 'string' ? values : JSON.stringify(values));
  return String(await runProgram(helm!, words, { input }));
}

export function renderText(values: object | string = {}, ...options: string[]): Promise<string> {
  return renderChart(CHART, values, ...options);
}

export async function render(values: object | string = {}, ...options: string[]): Promise<Release> {
  return parseRelease(await renderText(values, ...options));
}

export function parseRelease(text: string): Release {
  // Kubernetes reads YAML 1.1, in which `no` and `on` are booleans.
  const documents = parseAllDocuments(text, { version: '1.1' });
  for (const { errors } of documents) if (errors.length > 0) throw errors[0];
  return new Release(documents.map((document) => document.toJS()));
}

/** The rendered manifests of the chart. */
export class Release {
  readonly manifests: readonly Manifest[];

  constructor(manifests: readonly Manifest[]) {
    this.manifests = manifests;
  }

  get(kind: string, name = 'moldau'): Manifest {
    const found = this.manifests.find((manifest) => manifest.kind === kind && manifest.metadata.name === name);
    if (found === undefined) throw new Error(`the chart has rendered no ${kind} ${name}`);
    return found;
  }

  /** The template of the nodes' pods. */
  get pod(): Manifest {
    return this.get('StatefulSet').spec.template;
  }

  /** The variables of a node's container, except those that describe its pod. A value from a Secret contains its key. */
  get environment(): Record<string, string> {
    const variables: Manifest[] = this.pod.spec.containers[0].env;
    const given = variables.filter(({ valueFrom }) => valueFrom?.fieldRef === undefined);
    const textOf = ({ value = '', valueFrom }: Manifest) =>
      valueFrom ? `the-secret-${valueFrom.secretKeyRef.key}-of-a-test` : value;
    return Object.fromEntries(given.map((variable) => [variable.name, textOf(variable)]));
  }

  /** The Job that precedes an upgrade. */
  get job(): Manifest {
    return this.manifests.find(({ kind }) => kind === 'Job')!;
  }

  /** The files that the kubelet mounts in `/etc/moldau/chart`. `pod` may be the template of another revision. */
  chartFiles(pod = this.pod): Record<string, string> {
    const volume = pod.spec.volumes.find(({ name }: Manifest) => name === 'chart');
    const files: Record<string, string> = {};
    for (const { configMap, downwardAPI } of volume.projected?.sources ?? [volume]) {
      const data = configMap && this.get('ConfigMap', configMap.name).data;
      if (configMap && !configMap.items) Object.assign(files, data);
      for (const { path, key, fieldRef } of (configMap ?? downwardAPI).items ?? [])
        files[path] = data?.[key] ?? pod.metadata.annotations[/'(.*)'/.exec(fieldRef.fieldPath)![1]!];
    }
    return files;
  }

  /**
   * Does in `directory` what a container does before its node starts, and returns the settings files. The paths of the
   * container move below `directory`, where `secrets` become files in `etc/moldau`.
   */
  writeSettings(
    directory: string,
    env: Readonly<Record<string, string>>,
    secrets: Readonly<Record<string, string>> = {},
    pod = this.pod,
  ): { server: string; client: string } {
    for (const [path, contents] of Object.entries(secrets)) {
      mkdirSync(dirname(join(directory, 'etc/moldau', path)), { recursive: true });
      writeFileSync(join(directory, 'etc/moldau', path), contents, { mode: 0o640 });
    }
    const chart = join(directory, 'etc/moldau/chart');
    mkdirSync(chart, { recursive: true });
    for (const [name, text] of Object.entries(this.chartFiles(pod)))
      writeFileSync(join(chart, name), text.replace(/(?<=[",])\/(?:etc|var\/lib)\/moldau/g, `${directory}$&`));
    const flags = /write-settings\.mjs \S+ (.*?)&&/.exec(pod.spec.containers[0].command[2])![1]!.match(/\S+/g) ?? [];
    execFileSync(process.execPath, [join(chart, 'write-settings.mjs'), directory, ...flags], { env, stdio: 'pipe' });
    const read = (name: string) => readFileSync(join(directory, `${name}.properties`), 'utf8');
    return { server: read('server'), client: read('client') };
  }
}
