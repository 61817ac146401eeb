import type { Configuration, Logger } from '@moldau/core';
import { type ClusterImage, type MetadataLoader, nodeSetting, nodeSettingOrigins, Source } from '@moldau/metadata';

const MIN_ISR = 'min.insync.replicas';

/** Describes the static settings that have no effect, because the cluster has recorded other values. */
export function ignoredSettings(image: ClusterImage, configuration: Configuration): string[] {
  return [...ignoredMinIsr(image, configuration), ...ignoredRoles(image, configuration)];
}

/** It names no member, because a node's report needs no DescribeConfigs. */
function ignoredRoles({ configs }: ClusterImage, configuration: Configuration): string[] {
  const effective = new Set(nodeSetting(configs, configuration, 'role.members'));
  if (configuration['role.members'].every((member) => effective.has(member))) return [];
  return [
    "the static role.members has no effect, and has members that the cluster's value lacks; add those that are still wanted with moldau configs alter broker, and remove the setting from the node's file",
  ];
}

function ignoredMinIsr({ configs }: ClusterImage, configuration: Configuration): string[] {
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
