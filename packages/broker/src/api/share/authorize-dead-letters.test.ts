import { Errors } from '@moldau/core';
import { apis, decodeRequest, encodeResponse, metadataRecord } from '@moldau/kafka-protocol';
import { DEAD_LETTER_TOPIC, ResourceType } from '@moldau/metadata';
import { AclResource, Operation, Pattern, Permission } from '@moldau/security';
import { describe, expect, test } from 'vitest';
import { GROUP, OFFSETS, ShareCluster } from '../../testing/share-cluster.ts';

const { NONE, TOPIC_AUTHORIZATION_FAILED, COORDINATOR_NOT_AVAILABLE } = Errors;

describe.each(['alterConfigs', 'incrementalAlterConfigs'] as const)(
  '%s at a broker that is not the coordinator',
  (name) => {
    /** Everything without an ACL is allowed. The controller accepts whatever it receives. */
    function secured(): ShareCluster {
      const cluster = new ShareCluster(
        {},
        { 'authorizer.class.name': 'moldau', 'allow.everyone.if.no.acl.found': true },
      );
      const api = apis[name] as typeof apis.alterConfigs;
      cluster.forward = ({ apiVersion, request }) => {
        const responses = decodeRequest(api, apiVersion, request).resources.map((each) => ({
          ...each,
          errorCode: NONE,
          errorMessage: null,
        }));
        return {
          error: NONE,
          leaderId: 0,
          response: encodeResponse(api, apiVersion, { throttleTimeMs: 0, responses }),
        };
      };
      return cluster;
    }

    function denyAll(cluster: ShareCluster, resourceType: number, resourceName: string): void {
      const acl = {
        id: OFFSETS,
        resourceType,
        resourceName,
        patternType: Pattern.LITERAL,
        principal: 'User:*',
        host: '*',
      };
      const denial = { operation: Operation.ALL, permissionType: Permission.DENY };
      cluster.controller.publish(metadataRecord('AccessControlEntryRecord', { ...acl, ...denial }));
      cluster.run(5);
    }

    function redirect(cluster: ShareCluster, groups: readonly string[]): number[] {
      const configs = [{ name: DEAD_LETTER_TOPIC, configOperation: 0, value: 'dlq.mine' }];
      const resources = groups.map((resourceName) => ({ resourceType: ResourceType.GROUP, resourceName, configs }));
      const { responses } = cluster.broker(1).connect().call(name, { resources, validateOnly: false });
      return responses.map(({ errorCode }) => errorCode);
    }

    test("needs Read on the group's topics", () => {
      const cluster = secured();
      expect(redirect(cluster, [GROUP])).toEqual([NONE]);
      denyAll(cluster, AclResource.TOPIC, 'jobs');
      expect(redirect(cluster, [GROUP, 'new'])).toEqual([TOPIC_AUTHORIZATION_FAILED, NONE]);
    });

    test('needs Alter on the cluster while those topics are unknown', () => {
      const cluster = secured();
      cluster.elect(OFFSETS, 0, -1);
      expect(redirect(cluster, [GROUP])).toEqual([NONE]);
      denyAll(cluster, AclResource.CLUSTER, 'kafka-cluster');
      expect(redirect(cluster, [GROUP])).toEqual([COORDINATOR_NOT_AVAILABLE]);
    });
  },
);
