# docs/deploy/helm.md explains the tasks. Only image.repository must be set.

image:
  # Of an image built from deploy/docker/Dockerfile.
  repository: ""
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# The name of the StatefulSet, and the prefix of all others. Default: the release's name, plus -akkad if it lacks that.
fullnameOverride: ""

# For a parent chart that uses this one more than once: all clusters but one need a name here. It becomes part of the
# selectors, and the default name becomes RELEASE-CLUSTERNAME-akkad. Set it at the installation, and never change it.
clusterName: ""

# The voters. Three survive one failure, and five, which is the most, survive two. It may be changed at any time.
replicaCount: 3

# Under OnDelete the controller updates a ready voter only while one is spare, however long that takes.
# Under RollingUpdate such a voter waits for at most nine minutes, but `kubectl rollout status statefulset` works.
# From Kubernetes 1.37 on, RollingUpdate also gives a wrong image to every pod that is not ready, which may be all.
updateStrategy: OnDelete

# Members that serve every call and never vote. They have the voters' settings, and a Service NAME-replica-client.
readReplicas:
  count: 0

# Kubernetes does not let an upgrade change these.
persistence:
  size: 20Gi
  # Default: the cluster's default class.
  storageClass: ""

# How much history is kept. Leave it empty for the store of a kube-apiserver, which compacts by itself.
autoCompactionRetention: 1h

# Each certificate comes from its existingSecret, or else from cert-manager, or else from the chart.
# A secret needs the keys ca.crt, tls.crt and tls.key.
tls:
  peer:
    # Mutual TLS between the members. It is part of their addresses, and cannot be switched after the first start.
    enabled: true
    existingSecret: ""
  client:
    enabled: false
    # Whether clients need a certificate of the same authority.
    requireCertificate: true
    # What the members show to clients.
    existingSecret: ""
    # What the controller, the backup and `kubectl exec` show to the members. Its common name must be root.
    existingRootSecret: ""
    # More names for the members' certificate.
    extraDnsNames: []
  certManager:
    # Such as {kind: Issuer, name: internal-ca}. The issuer must provide ca.crt.
    issuerRef: {}
  # How long a certificate is valid.
  days: 730
  # Raise this number to renew the chart's own certificates. Their authorities stay, and no pod restarts.
  renewal: 1

auth:
  enabled: false
  # A secret whose key `password` is root's. Default: a random password in NAME-root-password.
  existingSecret: ""

# The web page, for `kubectl port-forward POD 2382`.
page:
  enabled: false

# Each member writes audit.jsonl on its volume, where it takes up to 1 GiB. `akkadctl audit` searches them.
audit:
  enabled: false
  level: changes

# The rules of docs/operate/audit-and-limits.md, such as {client: batch, calls-per-second: 200}.
# The pods restart for the first rule, and read later changes while they run.
limits: []

backup:
  enabled: false
  # s3://BUCKET/PREFIX, for this cluster alone. Default: BACKUP_TARGET of the secret.
  target: ""
  # Its keys become variables, such as AWS_REGION, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
  existingSecret: ""
  s3:
    # For storage other than AWS.
    endpoint: ""
    # A secret whose key ca.crt is the storage's private authority.
    caSecret: ""
  # The age recipients (age1...) to whom the backup is encrypted. A new backup needs one, or unencrypted=true.
  encryptTo: []
  unencrypted: false
  # A secret whose key `identity` is the private key of a recipient. Only init containers and the verification get it.
  # Without it, a cluster that has lost all its volumes waits for the key.
  identitySecret: ""
  # When a CronJob proves that the newest revision can be restored, such as @daily. Empty = never.
  verifySchedule: ""
  # Flags of `akkadctl backup run`, each as --name=value. A restore also gets those that begin with --s3-.
  extraArgs: []
  javaOptions: -Xmx1g
  resources:
    # Temporary files take three times the size of a snapshot.
    requests: {cpu: 250m, memory: 512Mi, ephemeral-storage: 7Gi}
    limits: {memory: 1536Mi}
  # To back up another cluster than this release's: its endpoints, and the mounts of its certificates.
  endpoints: []
  extraVolumes: []
  extraVolumeMounts: []
  # Merged into the pod's spec, such as nodeSelector or tolerations.
  podSpec: {}

# Admits, updates and removes members, and orders a restore. While it is down, members with current data run as ever.
# These settings are also those of the Job NAME-secrets and the Deployment NAME-rollout.
controller:
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    # With room for a command of `kubectl exec`.
    limits: {memory: 512Mi}
  podSpec: {}

# For the Prometheus Operator, and for Grafana's sidecar.
monitoring:
  podMonitor:
    enabled: false
  rules:
    enabled: false
  # The labels by which your Prometheus selects monitors and rules.
  labels: {}
  dashboard:
    enabled: false
    labels: {grafana_dashboard: "1"}

networkPolicy:
  enabled: true
  # Who may reach the client port, besides the release's own pods: `namespace` for all pods of this namespace, `anybody`,
  # or a list of the peers of an ingress rule. Default: `namespace`, but a release that admits anybody has to choose.
  clients: []

podDisruptionBudget:
  enabled: true

# The members of the release use the account NAME, the controller NAME-controller, and the backup NAME-backup.
serviceAccount:
  # For all three, as to give them a cloud role for the bucket.
  annotations: {}

# For every pod. These satisfy the restricted pod security profile.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}

# The rest is for the members' pods.

# The heap is half of the memory limit, unless javaOptions sets it.
resources:
  requests: {cpu: "1", memory: 2Gi}
  limits: {memory: 2Gi}
javaOptions: ""

# required: one voter a node, so that a node's failure keeps the majority. preferred: also on fewer nodes, for trials.
antiAffinity: required
nodeSelector: {}
tolerations: []
topologySpreadConstraints: []
priorityClassName: ""
podLabels: {}
podAnnotations: {}

# Flags of the member, such as --quota-backend-bytes=8589934592.
extraArgs: []
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

# For the files in deploy/kubernetes: nothing names Helm, the release or the namespace `default`.
plainManifests: false
