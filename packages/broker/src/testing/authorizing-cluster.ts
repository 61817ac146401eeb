import type { Configuration, TopicId, Uuid } from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import { type AclEntry, Pattern, Permission } from '@moldau/security';
import { BrokerCluster } from './broker-cluster.ts';

export const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
export const PAY = 'AAAAAAAAAAAAAAAAAAAADA' as TopicId;

/** One broker with an authoriser, and the topics `web` and `pay`. Its clients are anonymous, and begin without a right. */
export class AuthorizingCluster extends BrokerCluster {
  #entries = 0;

  constructor(configuration: Partial<Configuration> = {}) {
    super({ configuration: { 'authorizer.class.name': 'moldau', 'super.users': 'User:root', ...configuration } });
    this.createTopic({ id: WEB, name: 'web', replicas: [1] });
    this.createTopic({ id: PAY, name: 'pay', replicas: [1] });
  }

  /** The function that it gives takes the entry away again. */
  allow(operation: number, resourceType: number, resourceName: string, more: Partial<AclEntry> = {}): () => void {
    const id = `${String(++this.#entries).padStart(21, 'B')}A` as Uuid;
    const defaults = {
      patternType: Pattern.LITERAL,
      principal: 'User:ANONYMOUS',
      host: '*',
      permissionType: Permission.ALLOW,
    };
    this.controller.publish(
      metadataRecord('AccessControlEntryRecord', { id, operation, resourceType, resourceName, ...defaults, ...more }),
    );
    this.run(5);
    return () => {
      this.controller.publish(metadataRecord('RemoveAccessControlEntryRecord', { id }));
      this.run(5);
    };
  }

  /** Those of the audit log since the last call. What comes next does not count as a repetition. */
  takeAuditLines(): string[] {
    this.run(1000);
    return this.log.splice(0).filter((queue) => queue.startsWith('Principal = '));
  }
}
