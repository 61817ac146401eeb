import { type Cluster, type ConnectOptions, connect } from '@moldau/client';
import { type Given, SecuredNodes } from '../tls/secured-nodes.ts';
import { Issuer } from './issuer.ts';

/** Every password of these tests has this in it, and no output may. */
export const PLANTED = 'planted-4f7c';
export const passwordOf = (user: string) => `${user}-${PLANTED}`;

/** Of a session at the listener BRIEF. */
export const BRIEF_MS = 1500;

const PLAIN = 'org.apache.kafka.common.security.plain.PlainLoginModule';

/**
 * One node with an authoriser and three listeners. CLIENTS has all mechanisms and no TLS, BRIEF has short sessions, SEALED has TLS.
 * `admin` is a user of the cluster and may do everything, `paul` is listed for PLAIN, and tokens come from `issuer`.
 */
export class LoginNode implements AsyncDisposable {
  readonly nodes: SecuredNodes;
  readonly issuer: Issuer;
  readonly ports: Readonly<Record<'CLIENTS' | 'BRIEF' | 'SEALED', number>>;
  admin!: Cluster;

  private constructor(nodes: SecuredNodes, issuer: Issuer) {
    this.nodes = nodes;
    this.issuer = issuer;
    this.ports = { CLIENTS: nodes.placeOf(1).client, BRIEF: nodes.placeOf(2).client, SEALED: nodes.placeOf(2).peer };
  }

  static async start(): Promise<LoginNode> {
    const node = new LoginNode(await SecuredNodes.plan(2), await Issuer.start());
    await node.restart();
    node.admin = await node.connect({ username: 'admin', password: passwordOf('admin') });
    return node;
  }

  async restart(more: Given = {}): Promise<void> {
    await this.nodes.start(1, {
      ...this.nodes.certified(1),
      ...this.issuer.settings,
      listeners: Object.entries(this.ports)
        .map(([name, port]) => `${name}://127.0.0.1:${port}`)
        .join(),
      'listener.security.protocol.map': 'CLIENTS:SASL_PLAINTEXT,BRIEF:SASL_PLAINTEXT,SEALED:SASL_SSL',
      'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER',
      'listener.name.sealed.sasl.enabled.mechanisms': 'SCRAM-SHA-512',
      'listener.name.clients.plain.sasl.jaas.config': `${PLAIN} required user_paul="${passwordOf('paul')}";`,
      'listener.name.brief.connections.max.reauth.ms': BRIEF_MS,
      'sasl.oauthbearer.roles.claim.name': 'realm.roles',
      'sasl.oauthbearer.clock.skew.seconds': 0,
      'connection.failed.authentication.delay.ms': 5,
      'add.scram': ['256', '512']
        .map((bits) => `SCRAM-SHA-${bits}=[name=admin,password=${passwordOf('admin')}]`)
        .join(' '),
      'authorizer.class.name': 'moldau',
      'super.users': 'User:admin',
      'offsets.topic.replication.factor': 1,
      'offsets.topic.num.partitions': 1,
      'group.initial.rebalance.delay.ms': 0,
      ...more,
    });
    await this.nodes.ready(1);
  }

  connect(options: ConnectOptions, listener: keyof LoginNode['ports'] = 'CLIENTS'): Promise<Cluster> {
    const tls = { securityProtocol: 'SASL_SSL', sslTruststoreLocation: this.nodes.authority.file } as const;
    const protocol = listener === 'SEALED' ? tls : ({ securityProtocol: 'SASL_PLAINTEXT' } as const);
    return connect({ bootstrap: `127.0.0.1:${this.ports[listener]}`, ...protocol, ...options });
  }

  /** A new user, or a role, that owns a topic and a group of its name. */
  async addOwner(name: string, principal = `User:${name}`): Promise<void> {
    const { admin } = this.admin;
    await admin.createTopic({ name, partitions: 1 });
    const all = {
      permission: 'allow',
      principal,
      host: '*',
      operation: 'all',
      resourceName: name,
      pattern: 'literal',
    } as const;
    await admin.addAcls([
      { ...all, resourceType: 'topic' },
      { ...all, resourceType: 'group' },
    ]);
    await admin.setUser(name, passwordOf(name), { iterations: 4096 });
  }

  /** The lines of the audit log about refused logins of this user. */
  refusalsOf(user: string): { readonly text: string; readonly count: number }[] {
    const lines = this.nodes.servers.get(1)!.node.audit.newest(1000);
    return lines.filter(({ kind, principal }) => kind === 'login' && principal === `User:${user}`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.admin?.close();
    await this.nodes[Symbol.asyncDispose]();
    await this.issuer[Symbol.asyncDispose]();
  }
}
