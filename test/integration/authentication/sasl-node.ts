import { type Cluster, type ConnectOptions, connect } from '@moldau/client';
import type { NodeCluster, Settings } from '../../kit/clusters/node-cluster.ts';
import { authorityOf, securedNodes, tlsSettings } from '../../kit/clusters/secured-nodes.ts';
import { Issuer } from '../../kit/issuer.ts';

/** Every password in these tests contains this marker, so a test can detect a password that leaks into output. */
export const CANARY = 'canary-4f7c';
export const passwordOf = (user: string) => `${user}-${CANARY}`;

/** The session lifetime (`connections.max.reauth.ms`) on the listener SHORT. */
export const SHORT_SESSION_MS = 1500;

const PLAIN = 'org.apache.kafka.common.security.plain.PlainLoginModule';

/**
 * One node with an authorizer and three SASL listeners. CLIENTS has all mechanisms and no TLS, SHORT has short
 * sessions, and SECURE uses SASL_SSL.
 * `admin` is a SCRAM super user, `paul` is a PLAIN user in the JAAS configuration, and `issuer` signs tokens.
 */
export class SaslNode implements AsyncDisposable {
  readonly nodes: NodeCluster;
  readonly issuer: Issuer;
  readonly ports: Readonly<Record<'CLIENTS' | 'SHORT' | 'SECURE', number>>;
  admin!: Cluster;

  private constructor(nodes: NodeCluster, issuer: Issuer) {
    this.nodes = nodes;
    this.issuer = issuer;
    this.ports = { CLIENTS: nodes.portsOf(1).client, SHORT: nodes.portsOf(2).client, SECURE: nodes.portsOf(2).peer };
  }

  static async start(): Promise<SaslNode> {
    const node = new SaslNode(await securedNodes(), await Issuer.start());
    await node.restart();
    node.admin = await node.connect({ username: 'admin', password: passwordOf('admin') });
    return node;
  }

  async restart(more: Settings = {}): Promise<void> {
    await this.nodes.startReady([1], {
      ...tlsSettings(this.nodes, 1),
      ...this.issuer.settings,
      listeners: Object.entries(this.ports)
        .map(([name, port]) => `${name}://127.0.0.1:${port}`)
        .join(),
      'listener.security.protocol.map': 'CLIENTS:SASL_PLAINTEXT,SHORT:SASL_PLAINTEXT,SECURE:SASL_SSL',
      'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER',
      'listener.name.secure.sasl.enabled.mechanisms': 'SCRAM-SHA-512',
      'listener.name.clients.plain.sasl.jaas.config': `${PLAIN} required user_paul="${passwordOf('paul')}";`,
      'listener.name.short.connections.max.reauth.ms': SHORT_SESSION_MS,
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
  }

  connect(options: ConnectOptions, listener: keyof SaslNode['ports'] = 'CLIENTS'): Promise<Cluster> {
    const tls = { securityProtocol: 'SASL_SSL', sslTruststoreLocation: authorityOf(this.nodes).file } as const;
    const protocol = listener === 'SECURE' ? tls : ({ securityProtocol: 'SASL_PLAINTEXT' } as const);
    return connect({ bootstrap: `127.0.0.1:${this.ports[listener]}`, ...protocol, ...options });
  }

  /** Creates a user and a topic called `name`, and grants `principal` all operations on that topic and group name. */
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

  /** Returns the audit log entries for this user's failed authentications. */
  failedAuthenticationsOf(user: string): { readonly text: string; readonly count: number }[] {
    const lines = this.nodes.node(1).audit.newest(1000);
    return lines.filter(({ kind, principal }) => kind === 'login' && principal === `User:${user}`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.admin?.close();
    await this.nodes[Symbol.asyncDispose]();
    await this.issuer[Symbol.asyncDispose]();
  }
}
