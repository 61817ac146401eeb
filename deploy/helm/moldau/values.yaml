# docs/operations/kubernetes.md is the guide to this chart.

# The number of pods. Each is a broker and a controller, and its index is its node id.
# Change it with `helm upgrade`, which moves the data off a pod before it removes the pod. `helm rollback` restores it too.
# The cluster rejects fewer than three while controller.quorum.size is three, or while a topic has three replicas.
# Growing from one or two pods restarts them. The claims of a removed pod stay until you delete them.
# Zero is rejected: to pause the cluster, uninstall it. Reinstall with the same number, because no Job runs before an installation.
replicas: 3

# Whether pods with empty volumes may found a cluster. Set it to false once the cluster runs, so that pods which
# have lost their volumes wait for the others. A change restarts no pod.
allowFounding: true

image:
  # If it names no registry, global.imageRegistry applies, also to an existing release.
  # To keep an image from Docker Hub, begin it with docker.io/.
  repository: moldau/moldau
  tag: dev
  pullPolicy: IfNotPresent
# The pods get those of global.imagePullSecrets too.
imagePullSecrets: []

# Node settings by their names in docs/reference/configuration.md. A change restarts the pods one at a time.
# The chart sets default.replication.factor=3 (or `replicas`, if that is lower) and min.insync.replicas=2.
# The cluster records min.insync.replicas at its first start. Change it later with `moldau configs alter broker`;
# `moldau doctor` warns while the two values differ.
# The chart rejects passwords, tokens, and the settings that it controls, such as listeners.
config: {}
#  log.retention.hours: 72

# Kubernetes does not let an upgrade change these values.
persistence:
  # The number of volumes of each pod. Each has this size, and is one log directory.
  # Pod N has the claims data-moldau-N, which is its home directory, data-1-moldau-N, and so on. A reinstallation can add volumes.
  # It can remove only volumes from which you have moved all replicas.
  volumes: 1
  # To enlarge a volume, edit its claim and leave this value as it is.
  size: 20Gi
  # Empty selects global.storageClass, global.defaultStorageClass or the default StorageClass. A dash selects no class.
  # `helm upgrade` keeps the installed class. Argo CD and `helm template` cannot see it, so there the Job fails an upgrade
  # whose class differs from the one that the last upgrade recorded.
  storageClass: ""
  # Keeps the default class in spite of a global one. Under Argo CD, a release whose claims have the default class needs it.
  ignoreGlobalStorageClass: false

# A node uses little more than one core. The page cache counts toward the memory limit, so more memory serves more reads.
resources:
  requests: { cpu: 500m, memory: 1Gi }
  limits: { memory: 2Gi }

tls:
  enabled: false
  # A Secret with tls.crt, tls.key and ca.crt, as cert-manager writes it. The nodes reload it after a renewal.
  # To change the CA without downtime, first put both CAs in ca.crt. After a change of the subject, delete all pods at once.
  existingSecret: ""
  # Whether clients present a certificate: none, requested or required.
  clientAuth: none

sasl:
  enabled: false
  # A Secret with the username and password of the first user, who is a super user.
  # Without TLS it also needs node-password, with which the nodes authenticate to each other.
  # After a change of node-password, delete all pods at once, because one that restarts alone cannot rejoin.
  # The user is created only at the first start, so change its password in the cluster too.
  existingSecret: ""
  mechanisms: [SCRAM-SHA-512]

# Every pod serves the schema registry on port 8081, with the cluster's TLS, users and ACLs. See docs/schemas/registry.md.
# `external` does not expose it, so route an Ingress to the bootstrap Service. A NetworkPolicy must admit clients to that port.
schemaRegistry:
  enabled: false

# The object store of topics with remote.storage.enable=true. See docs/operations/tiered-storage.md.
tieredStorage:
  # s3://BUCKET/PREFIX, or file:///PATH on a volume that all pods share. Empty: the cluster has no store.
  url: ""
  # The URL of an S3-compatible server. Empty selects Amazon S3.
  endpoint: ""
  region: us-east-1
  # A Secret with access-key-id and secret-access-key. Without it or keys in extraEnv, the nodes use the AWS role of serviceAccountName.
  # If your Secret has other names, give both MOLDAU_REMOTE_LOG_STORAGE_S3_ACCESS_KEY_ID and
  # MOLDAU_REMOTE_LOG_STORAGE_S3_SECRET_ACCESS_KEY in extraEnv. Do not mark them optional, or the chart selects the AWS role.
  existingSecret: ""
  # The CAs of a server with a private certificate, as PEM or PKCS12, under this key of either a Secret or a ConfigMap.
  # The password of a PKCS12 file belongs in extraEnv.
  truststore:
    existingSecret: ""
    existingConfigMap: ""
    key: ca.crt
  proxy:
    # The URL of an HTTP proxy, or `environment` to follow HTTPS_PROXY and NO_PROXY in extraEnv. Empty: the nodes connect directly.
    url: ""
    # A Secret with the username and password for the proxy.
    existingSecret: ""
  encryption:
    # AES256, aws:kms or aws:kms:dsse. Empty selects aws:kms if there is a key, and otherwise the bucket's default.
    type: ""
    # The id, alias or ARN of a KMS key.
    kmsKeyId: ""

# One Service for each pod, for clients outside Kubernetes. Its listener has the same TLS and SASL as the internal one.
external:
  enabled: false
  # LoadBalancer, NodePort, or ClusterIP behind a proxy of your own.
  type: LoadBalancer
  # The host that a pod advertises. {id} stands for its node id, and {hostIP} for the address of its Kubernetes node.
  host: ""
  # The port that a pod advertises. With NodePort, pod N has this port plus N.
  port: 9095
  # {id} is replaced in the values too.
  annotations: {}
  loadBalancerSourceRanges: []

# These need the Prometheus Operator.
serviceMonitor:
  enabled: false
  # Adds Moldau's alerts as a PrometheusRule. They cover every cluster that a Prometheus scrapes, so it needs them once.
  alerts: true
  # Adds the alerts on this release's missing pods, which each release needs. null follows `alerts`.
  podAlerts: null
  interval: 15s
  # The labels by which your Prometheus selects these objects.
  labels: {}
  # With SASL: a Secret with the username and password of a user who has Describe on the cluster.
  existingSecret: ""

# How long a terminating pod waits until the cluster can spare it. Its grace period is 30 s longer.
# When all pods stop at once, as in `helm uninstall`, the last ones wait this long.
safeStopSeconds: 120
# How long the Job before an upgrade waits for the data to leave the pods that the upgrade removes.
decommissionTimeout: 1h

# Lets a drain evict one pod at a time.
podDisruptionBudget:
  enabled: true

# A constraint without a labelSelector gets that of the cluster's pods. DoNotSchedule turns a preference into a requirement.
topologySpreadConstraints:
  - { topologyKey: kubernetes.io/hostname, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway }
  - { topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway }
# The label of the pod that becomes its broker.rack. A pod without this label has no rack.
rackLabel: topology.kubernetes.io/zone
affinity: {}

# The values from here on apply to the nodes and to the Job.
nodeSelector: {}
tolerations: []
priorityClassName: ""
serviceAccountName: ""
podLabels: {}
podAnnotations: {}
# An empty text removes a field. On OpenShift, remove runAsUser, runAsGroup and fsGroup.
# null would not do, because Helm ignores it in the values of a parent chart.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
# A variable MOLDAU_* overrides a setting, and the chart checks it like one in config. Give secret settings here, with a secretKeyRef.
# The chart only warns about a value that a running release may already have, such as a password in plain text.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

# The name of the StatefulSet and the bootstrap Service. By default it is the release's name, with "-moldau" if it lacks that word.
# An upgrade cannot change these two values.
fullnameOverride: ""
clusterDomain: cluster.local
