import type { Configuration, Logger } from '@moldau/core';
import { type ClusterImage, type MetadataLoader, nodeSettingOrigins, Source } from '@moldau/metadata';

const MIN_ISR = 'min.insync.replicas';

/** Describes the static settings that have no effect, because the cluster recorded their values at its first start. */
export function ignoredSettings({ configs }: ClusterImage, configuration: Configuration): string[] {
  const origins = nodeSettingOrigins({ configs, configuration, nodeId: configuration['node.id'] as never }, MIN_ISR);
  const [{ value: effective }] = origins;
  const given = origins.find(({ source }) => source === Source.STATIC)?.value ?? effective;
  if (given === effective) return [];
  return [
    `the static ${MIN_ISR}=${given} has no effect, because the cluster has recorded ${effective}; run moldau configs alter broker --set ${MIN_ISR}=${given}, or correct the node's settings`,
  ];
}

/** Logs them once. The metadata of a node that is not ready yet may have an earlier value. */
export function logIgnoredSettings(
  node: { readonly isReady: boolean; readonly loader: MetadataLoader },
  configuration: Configuration,
  logger: Logger,
): void {
  const stop = node.loader.listen((image) => {
    if (!node.isReady) return;
    stop();
    for (const warning of ignoredSettings(image, configuration)) logger.warn(warning);
  });
}
