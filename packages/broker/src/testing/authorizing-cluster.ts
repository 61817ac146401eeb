import type { Configuration, TopicId, Uuid } from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import { type AclEntry, Pattern, Permission } from '@moldau/security';
import { BrokerCluster } from './broker-cluster.ts';

export const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
export const PAY = 'AAAAAAAAAAAAAAAAAAAADA' as TopicId;

/**
 * One broker with an authorizer and the topics `web` and `pay`. Clients are anonymous and start without permissions.
 */
export class AuthorizingCluster extends BrokerCluster {
  #entries = 0;

  constructor(configuration: Partial<Configuration> = {}) {
    super({ configuration: { 'authorizer.class.name': 'moldau', 'super.users': 'User:root', ...configuration } });
    this.createTopic({ id: WEB, name: 'web', replicas: [1] });
    this.createTopic({ id: PAY, name: 'pay', replicas: [1] });
  }

  /** Creates an ACL, and returns a function that deletes it. */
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

  /**
   * Returns the audit lines since the last call. It lets time pass, so that later lines are not suppressed as repeats.
   */
  takeAuditLines(): string[] {
    this.run(1000);
    return this.log.splice(0).filter((queue) => queue.startsWith('Principal = '));
  }
}
