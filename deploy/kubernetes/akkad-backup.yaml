# A continuous backup of the cluster in akkad.yaml. See docs/BACKUP.md. Enter the image's name below, then:
#   kubectl create secret generic akkad-backup --from-env-file backup.env
#   kubectl apply -f deploy/kubernetes/akkad-backup.yaml
# backup.env sets BACKUP_TARGET=s3://BUCKET/PREFIX, AWS_REGION and, unless the service account has a role,
# AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. To encrypt, it also sets BACKUP_RECIPIENT for the flag below.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: akkad-backup
  labels: {app.kubernetes.io/name: akkad-backup}
spec:
  # Two may run at once, as during an update. If the log warns of If-None-Match, set the strategy Recreate.
  replicas: 1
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
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: backup
          image: akkad:VERSION
          command: [akkadctl, backup, run]
          args:
            - $(BACKUP_TARGET)
            - --endpoints=akkad-0.akkad:2379,akkad-1.akkad:2379,akkad-2.akkad:2379
            - --listen-metrics-url=http://0.0.0.0:2383
            - --work-dir=/tmp
            # - --encrypt-to=$(BACKUP_RECIPIENT)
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
      volumes:
        - name: tmp
          emptyDir: {}
