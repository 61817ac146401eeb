import type { Configuration } from '@moldau/core';
import { apis, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import {
  type AccessDecision,
  type ClusterImage,
  controllerRules,
  type ForwardedName,
  imageAuthorizer,
} from '@moldau/metadata';
import { Access, AclResource, type AuditLog, CLUSTER_NAME } from '@moldau/security';
import { type Decision, respond } from '../decision.ts';
import type { AdminName, Requester } from '../runtime/controller-calls.ts';

/** Authorizes forwarded requests against the ACLs of one metadata image. */
export class RequestAuthorizer {
  readonly #image: ClusterImage;
  readonly #configuration: Configuration;
  readonly #access: Access;

  constructor(image: ClusterImage, configuration: Configuration, audit: AuditLog) {
    this.#image = image;
    this.#configuration = configuration;
    this.#access = new Access(audit, imageAuthorizer(image, configuration));
  }

  /** Passes the authorized items to `decide`, and adds the denied items to its response. */
  decide<Name extends AdminName>(
    name: Name,
    request: RequestOf<Name>,
    requester: Requester,
    decide: (request: RequestOf<Name>) => Decision<ResponseInputOf<Name>>,
  ): Decision<ResponseInputOf<Name>> {
    const access = this.authorize(name, request, requester);
    if (access === undefined) return decide(request);
    if ('response' in access) return respond(access.response);
    const { records, whenCommitted } = decide(access.request);
    return {
      records,
      whenCommitted: whenCommitted.map((effect) =>
        effect.type === 'reply' ? { ...effect, response: access.complete(effect.response) } : effect,
      ),
    };
  }

  /** Returns undefined if the whole request is allowed. */
  authorize<Name extends ForwardedName>(
    name: Name,
    request: RequestOf<Name>,
    requester: Requester,
  ): AccessDecision<Name> | undefined {
    const authorizer = requester.isClustersOwn
      ? undefined
      : this.#accessFor(requester).forRequest(requester, apis[name].name);
    const environment = { image: this.#image, configuration: this.#configuration, version: requester.apiVersion };
    return authorizer && controllerRules[name](request, { authorizer, ...environment });
  }

  /** Authorizes one operation on the cluster. Returns the error message if it is denied. */
  checkCluster(requester: Requester, request: string, operation: number): string | undefined {
    if (requester.isClustersOwn) return undefined;
    return this.#accessFor(requester).check(requester, request, operation, AclResource.CLUSTER, CLUSTER_NAME);
  }

  /**
   * A controller without a configured authorizer uses the forwarding broker's, so that ACLs cannot be bypassed (W12).
   * The roles in the broker's file apply beside those in the controller's, so that a deny ACL on either holds.
   */
  #accessFor({ brokersAuthorizer }: Requester): Access {
    if (brokersAuthorizer === undefined) return this.#access;
    if (this.#access.isOn && brokersAuthorizer.staticRoleMembers.length === 0) return this.#access;
    const options = {
      ...(this.#access.authorizer?.options ?? brokersAuthorizer),
      staticRoleMembers: [...new Set([...this.#configuration['role.members'], ...brokersAuthorizer.staticRoleMembers])],
    };
    return new Access(this.#access.audit, imageAuthorizer(this.#image, this.#configuration, options));
  }
}
