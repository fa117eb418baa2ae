apiVersion: v1
kind: Service
metadata:
  name: akkad
  labels: {app.kubernetes.io/name: akkad}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: akkad}
  ports:
    - {name: client, port: 2379}
    - {name: peer, port: 2380}
    - {name: metrics, port: 2381}
---
apiVersion: v1
kind: Service
metadata:
  name: akkad-client
  labels: {app.kubernetes.io/name: akkad}
spec:
  selector: {app.kubernetes.io/name: akkad}
  ports:
    - {name: client, port: 2379}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: akkad
  labels: {app.kubernetes.io/name: akkad}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: akkad}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: akkad
  labels: {app.kubernetes.io/name: akkad}
spec:
  serviceName: akkad
  replicas: 3
  podManagementPolicy: Parallel
  minReadySeconds: 5
  selector:
    matchLabels: {app.kubernetes.io/name: akkad}
  template:
    metadata:
      labels: {app.kubernetes.io/name: akkad}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "2381"
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 20
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app.kubernetes.io/name: akkad}
      containers:
        - name: akkad
          image: akkad:VERSION
          args:
            - --name=$(POD_NAME)
            - --data-dir=/var/lib/akkad/data
            - --initial-cluster=akkad-0=http://akkad-0.akkad:2380,akkad-1=http://akkad-1.akkad:2380,akkad-2=http://akkad-2.akkad:2380
            - --autopilot
            - --initial-cluster-state=new
            - --initial-cluster-token=akkad-$(POD_NAMESPACE)
            - --initial-advertise-peer-urls=http://$(POD_NAME).akkad:2380
            - --advertise-client-urls=http://$(POD_NAME).akkad.$(POD_NAMESPACE).svc:2379
            - --listen-peer-urls=http://0.0.0.0:2380
            - --listen-client-urls=http://0.0.0.0:2379
            - --listen-metrics-urls=http://0.0.0.0:2381
            - --auto-compaction-retention=1h
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: POD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - {name: AKKAD_JAVA_OPTS, value: -Xmx1g}
          ports:
            - {name: client, containerPort: 2379}
            - {name: peer, containerPort: 2380}
            - {name: metrics, containerPort: 2381}
          resources:
            requests: {cpu: "1", memory: 2Gi}
            limits: {memory: 2Gi}
          startupProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 5
            timeoutSeconds: 5
          lifecycle:
            preStop:
              exec:
                command: [/usr/share/akkad/bin/hand-over, --linger, "5"]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/akkad}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 4Gi}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
