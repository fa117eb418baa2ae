# A continuous, encrypted backup of the store that kubeadm runs on the control-plane nodes, etcd or akkad.
# See docs/BACKUP.md. Enter the image's name below, then:
#   kubectl --namespace kube-system create secret generic akkad-backup --from-env-file backup.env
#   kubectl apply -f deploy/kubernetes/akkad-backup-kubeadm.yaml
# backup.env sets BACKUP_TARGET=s3://BUCKET/PREFIX, BACKUP_RECIPIENT=age1..., AWS_REGION, AWS_ACCESS_KEY_ID and
# AWS_SECRET_ACCESS_KEY. Keep a copy outside the cluster, beside the private key: a restore needs both.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: akkad-backup
  namespace: kube-system
  labels: {app.kubernetes.io/name: akkad-backup}
spec:
  # Each reads its own node's member. With several control-plane nodes, run two, so that one outlives a member.
  replicas: 1
  # The port is the node's, so the old pod must go first.
  strategy: {type: Recreate}
  selector:
    matchLabels: {app.kubernetes.io/name: akkad-backup}
  template:
    metadata:
      labels: {app.kubernetes.io/name: akkad-backup}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "2383"
    spec:
      automountServiceAccountToken: false
      hostNetwork: true
      priorityClassName: system-cluster-critical
      nodeSelector: {node-role.kubernetes.io/control-plane: ""}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
      securityContext:
        # Only root can read kubeadm's keys.
        runAsUser: 0
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: backup
          image: akkad:VERSION
          command: [akkadctl, backup, run]
          args:
            - $(BACKUP_TARGET)
            - --encrypt-to=$(BACKUP_RECIPIENT)
            - --endpoints=https://127.0.0.1:2379
            - --cacert=/etc/kubernetes/pki/etcd/ca.crt
            - --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt
            - --key=/etc/kubernetes/pki/etcd/healthcheck-client.key
            - --listen-metrics-url=http://0.0.0.0:2383
            - --work-dir=/tmp
            # - --s3-endpoint=https://s3.example.com
          envFrom:
            - secretRef: {name: akkad-backup}
          env:
            - {name: AKKAD_JAVA_OPTS, value: -Xmx1g}
          ports:
            - {name: metrics, containerPort: 2383}
          resources:
            # Temporary files take three times the size of a snapshot.
            requests: {cpu: 250m, memory: 512Mi, ephemeral-storage: 7Gi}
            limits: {memory: 1536Mi}
          readinessProbe:
            httpGet: {path: /health, port: metrics}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            # The directory, so that the pod sees renewed certificates.
            - {name: pki, mountPath: /etc/kubernetes/pki/etcd, readOnly: true}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: pki
          hostPath: {path: /etc/kubernetes/pki/etcd, type: Directory}
