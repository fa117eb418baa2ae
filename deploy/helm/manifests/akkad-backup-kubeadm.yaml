# A continuous, encrypted backup of the store that kubeadm runs on the control-plane nodes, etcd or akkad.
# See docs/operate/backup.md. Enter the image's name below, then:
#   kubectl --namespace kube-system create secret generic akkad-backup --from-env-file backup.env
#   kubectl apply -f deploy/kubernetes/akkad-backup-kubeadm.yaml
# backup.env sets BACKUP_TARGET=s3://BUCKET/PREFIX, BACKUP_RECIPIENT=age1..., AWS_REGION, AWS_ACCESS_KEY_ID and
# AWS_SECRET_ACCESS_KEY. Keep a copy outside the cluster, beside the private key: a restore needs both.
# Each pod reads its own node's member. With several control-plane nodes, run two, so that one outlives a member.
plainManifests: true
image: {repository: akkad, tag: VERSION}
tls:
  peer: {enabled: false}
# Only root can read kubeadm's keys.
podSecurityContext: {runAsUser: 0, runAsNonRoot: null, runAsGroup: null, fsGroup: null, fsGroupChangePolicy: null}
backup:
  enabled: true
  existingSecret: akkad-backup
  encryptTo: [$(BACKUP_RECIPIENT)]
  endpoints: ["https://127.0.0.1:2379"]
  extraArgs:
    - --cacert=/etc/kubernetes/pki/etcd/ca.crt
    - --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt
    - --key=/etc/kubernetes/pki/etcd/healthcheck-client.key
  # The directory, so that the pod sees renewed certificates.
  extraVolumes:
    - {name: pki, hostPath: {path: /etc/kubernetes/pki/etcd, type: Directory}}
  extraVolumeMounts:
    - {name: pki, mountPath: /etc/kubernetes/pki/etcd, readOnly: true}
  podSpec:
    hostNetwork: true
    priorityClassName: system-cluster-critical
    nodeSelector: {node-role.kubernetes.io/control-plane: ""}
    tolerations:
      - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
