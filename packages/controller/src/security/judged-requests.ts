import type { Configuration } from '@moldau/core';
import { apis, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import {
  type AccessDecision,
  type ClusterImage,
  controllerRules,
  type ForwardedName,
  imageAuthorizer,
} from '@moldau/metadata';
import { Access, type AuditLog } from '@moldau/security';
import { answer, type Decision } from '../decision.ts';
import type { AdminName, Requester } from '../runtime/controller-calls.ts';

/** Applies the rules of access control to what brokers hand on, by one image. */
export class JudgedRequests {
  readonly #image: ClusterImage;
  readonly #configuration: Configuration;
  readonly #access: Access;

  constructor(image: ClusterImage, configuration: Configuration, audit: AuditLog) {
    this.#image = image;
    this.#configuration = configuration;
    this.#access = new Access(audit, imageAuthorizer(image, configuration));
  }

  /** What `decide` says of the allowed parts, with the refusals in its answer. */
  decide<Name extends AdminName>(
    name: Name,
    request: RequestOf<Name>,
    by: Requester,
    decide: (request: RequestOf<Name>) => Decision<ResponseInputOf<Name>>,
  ): Decision<ResponseInputOf<Name>> {
    const ruling = this.ruling(name, request, by);
    if (ruling === undefined) return decide(request);
    if ('response' in ruling) return answer(ruling.response);
    const { records, whenCommitted } = decide(ruling.request);
    return {
      records,
      whenCommitted: whenCommitted.map((effect) =>
        effect.type === 'reply' ? { ...effect, response: ruling.complete(effect.response) } : effect,
      ),
    };
  }

  /** Undefined: all is allowed. */
  ruling<Name extends ForwardedName>(
    name: Name,
    request: RequestOf<Name>,
    by: Requester,
  ): AccessDecision<Name> | undefined {
    const judge = by.isClustersOwn ? undefined : this.#accessFor(by).judge(by, apis[name].name);
    const grounds = { image: this.#image, configuration: this.#configuration, version: by.apiVersion };
    return judge && controllerRules[name](request, { judge, ...grounds });
  }

  /** A controller whose file names no authoriser must not open what the brokers have closed (W12). */
  #accessFor({ brokersAuthorizer }: Requester): Access {
    if (this.#access.isOn || brokersAuthorizer === undefined) return this.#access;
    return new Access(this.#access.audit, imageAuthorizer(this.#image, this.#configuration, brokersAuthorizer));
  }
}
