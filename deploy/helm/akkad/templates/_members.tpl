{{/* These templates take the root context and a part: "" for the voters, or "-replica". */}}

{{- define "akkad.memberArgs" -}}
{{- $ := index . 0 -}}
{{- $part := index . 1 -}}
{{- $name := include "akkad.fullname" $ -}}
{{- $scheme := include "akkad.clientScheme" $ -}}
- --name=$(POD_NAME)
- --data-dir=/var/lib/akkad/data
- --autopilot
# A member only joins. The init container founds the cluster, once, when the controller orders it.
- --initial-cluster-state=existing
- --initial-cluster={{ include "akkad.initialCluster" $ }}
- --initial-cluster-token={{ $name }}-$(POD_NAMESPACE)
- --initial-advertise-peer-urls={{ include "akkad.peerUrl" (list $ $part "$(POD_NAME)") }}
- --advertise-client-urls={{ $scheme }}://$(POD_NAME).{{ $name }}{{ $part }}.$(POD_NAMESPACE).svc:2379
- --listen-peer-urls={{ ternary "https" "http" $.Values.tls.peer.enabled }}://0.0.0.0:2380
- --listen-client-urls={{ $scheme }}://0.0.0.0:2379
- --listen-metrics-urls=http://0.0.0.0:2381
# Room for all replicas, and for the voters that join.
- --max-learners=16
{{- if $part }}
- --replica
{{- end }}
{{- with $.Values.autoCompactionRetention }}
- --auto-compaction-retention={{ . }}
{{- end }}
{{- if $.Values.tls.peer.enabled }}
- --peer-cert-file=/etc/akkad/peer/tls.crt
- --peer-key-file=/etc/akkad/peer/tls.key
- --peer-trusted-ca-file=/etc/akkad/peer/ca.crt
- --peer-client-cert-auth
# The authority may have issued certificates to others. A pod's address is in none.
- --peer-cert-allowed-hostname={{ $name }}-0.{{ $name }}.$(POD_NAMESPACE).svc
- --peer-skip-client-san-verification=true
{{- end }}
{{- if $.Values.tls.client.enabled }}
- --cert-file=/etc/akkad/server/tls.crt
- --key-file=/etc/akkad/server/tls.key
{{- if $.Values.tls.client.requireCertificate }}
- --trusted-ca-file=/etc/akkad/server/ca.crt
- --client-cert-auth
{{- end }}
{{- end }}
{{- if $.Values.page.enabled }}
- --listen-page-url={{ $scheme }}://127.0.0.1:2382
{{- end }}
{{- if $.Values.audit.enabled }}
- --audit-log=/var/lib/akkad/audit.jsonl
- --audit-level={{ $.Values.audit.level }}
{{- end }}
{{- if $.Values.limits }}
- --client-limits=/etc/akkad/limits/limits.yaml
{{- end }}
{{- range $.Values.extraArgs }}
- {{ quote . }}
{{- end }}
{{- end -}}

{{- define "akkad.memberEnv" -}}
{{- $ := index . 0 -}}
- name: POD_NAME
  valueFrom: {fieldRef: {fieldPath: metadata.name}}
{{ include "akkad.toolEnv" $ }}
{{- if and $.Values.tls.client.enabled $.Values.tls.client.existingSecret }}
# That certificate may lack 127.0.0.1, which akkadctl would dial.
- name: ETCDCTL_ENDPOINTS
  value: https://$(POD_NAME).{{ include "akkad.fullname" $ }}{{ index . 1 }}.$(POD_NAMESPACE).svc:2379
{{- end }}
{{- with $.Values.extraEnv }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{- define "akkad.memberMounts" -}}
- {name: data, mountPath: /var/lib/akkad}
{{ include "akkad.toolMounts" . }}
{{- if .Values.tls.peer.enabled }}
- {name: peer, mountPath: /etc/akkad/peer, readOnly: true}
{{- end }}
{{- if .Values.tls.client.enabled }}
- {name: server, mountPath: /etc/akkad/server, readOnly: true}
{{- end }}
{{- if .Values.limits }}
- {name: limits, mountPath: /etc/akkad/limits, readOnly: true}
{{- end }}
{{- with .Values.extraVolumeMounts }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{- define "akkad.memberVolumes" -}}
{{- $name := include "akkad.fullname" . -}}
# Room for a snapshot at the default quota: a pod that exceeds the limit is evicted.
- {name: tmp, emptyDir: {sizeLimit: 4Gi}}
{{- include "akkad.toolVolumes" . }}
{{- if .Values.tls.peer.enabled }}
{{ include "akkad.secretVolume" (list "peer" (.Values.tls.peer.existingSecret | default (printf "%s-peer" $name))) }}
{{- end }}
{{- if .Values.tls.client.enabled }}
{{ include "akkad.secretVolume" (list "server" (.Values.tls.client.existingSecret | default (printf "%s-server" $name))) }}
{{- end }}
{{- if .Values.limits }}
- {name: limits, configMap: {name: {{ $name }}-limits}}
{{- end }}
{{- if .Values.backup.enabled }}
{{- /* Optional, because a member that has its data needs neither. */}}
{{- with .Values.backup.s3.caSecret }}
- {name: storage, secret: {secretName: {{ quote . }}, optional: true}}
{{- end }}
{{- with .Values.backup.identitySecret }}
- {name: identity, secret: {secretName: {{ quote . }}, optional: true, defaultMode: 288}}
{{- end }}
{{- end }}
{{- with .Values.extraVolumes }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{- define "akkad.prepareContainer" -}}
{{- $ := index . 0 -}}
{{- $isOwn := and $.Values.backup.enabled (empty $.Values.backup.endpoints) -}}
{{- $backup := ternary $.Values.backup (dict "s3" dict) $isOwn -}}
- name: prepare
  {{- include "akkad.container" $ | nindent 2 }}
  command: [akkadctl, kubernetes, prepare]
  args:
    {{- if $.Values.auth.enabled }}
    - --enable-auth
    {{- end }}
    {{- if $backup.enabled }}
    {{- include "akkad.readBackupArgs" $ | replace "\n" "\n    " }}
    {{- end }}
    {{- if $backup.identitySecret }}
    - --identity=/etc/akkad/identity/identity
    {{- end }}
    - "--"
    {{- include "akkad.memberArgs" . | nindent 4 }}
  {{- with $backup.existingSecret }}
  envFrom:
    - secretRef: {name: {{ quote . }}, optional: true}
  {{- end }}
  env:
    - name: POD_UID
      valueFrom: {fieldRef: {fieldPath: metadata.uid}}
    {{- include "akkad.memberEnv" . | nindent 4 }}
    - {name: AKKAD_JAVA_OPTS, value: "-Xmx128m -XX:TieredStopAtLevel=1"}
    - {name: AKKAD_REPORTS, value: {{ include "akkad.fullname" $ }}-volumes}
    - {name: MEMBER_JAVA_OPTS, value: {{ quote $.Values.javaOptions }}}
    {{- if $backup.enabled }}
    {{- include "akkad.targetEnv" $ | replace "\n" "\n    " }}
    {{- end }}
  resources: {{- toYaml $.Values.resources | nindent 4 }}
  volumeMounts:
    {{- include "akkad.memberMounts" $ | nindent 4 }}
    {{- if $backup.s3.caSecret }}
    - {name: storage, mountPath: /etc/akkad/storage, readOnly: true}
    {{- end }}
    {{- if $backup.identitySecret }}
    - {name: identity, mountPath: /etc/akkad/identity, readOnly: true}
    {{- end }}
{{- end -}}

{{- define "akkad.memberContainer" -}}
{{- $ := index . 0 -}}
- name: akkad
  {{- include "akkad.container" $ | nindent 2 }}
  args:
    {{- include "akkad.memberArgs" . | nindent 4 }}
  env:
    {{- include "akkad.memberEnv" . | nindent 4 }}
    {{- with $.Values.javaOptions }}
    - {name: AKKAD_JAVA_OPTS, value: {{ quote . }}}
    {{- end }}
  ports:
    - {name: client, containerPort: 2379}
    - {name: peer, containerPort: 2380}
    - {name: metrics, containerPort: 2381}
  resources: {{- toYaml $.Values.resources | nindent 4 }}
  # Long enough for a member that must first wait for its place, and receive a snapshot from the leader.
  startupProbe:
    httpGet: {path: /livez, port: metrics}
    periodSeconds: 2
    timeoutSeconds: 5
    failureThreshold: 300
    terminationGracePeriodSeconds: 60
  # Checks only this member: a restart would not restore a lost majority.
  livenessProbe:
    httpGet: {path: /livez, port: metrics}
    periodSeconds: 10
    timeoutSeconds: 10
    failureThreshold: 6
    terminationGracePeriodSeconds: 60
  readinessProbe:
    httpGet: {path: /readyz, port: metrics}
    periodSeconds: 5
    timeoutSeconds: 5
  lifecycle:
    preStop:
      exec:
        # Without the member's options, such as its heap or the port of an agent.
        command: [env, "AKKAD_JAVA_OPTS=-Xmx64m -XX:TieredStopAtLevel=1", akkadctl, kubernetes, stop, --patience=9m]
  volumeMounts:
    {{- include "akkad.memberMounts" $ | nindent 4 }}
{{- end -}}

{{- define "akkad.memberPod" -}}
{{- $ := index . 0 -}}
{{- $part := index . 1 -}}
metadata:
  labels:
    {{- include "akkad.selector" (list $ $part) | nindent 4 }}
    {{- with $.Values.podLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  annotations:
    kubectl.kubernetes.io/default-container: akkad
    prometheus.io/scrape: "true"
    prometheus.io/port: "2381"
    {{- with $.Values.podAnnotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  serviceAccountName: {{ include "akkad.fullname" $ }}
  # The pre-stop hook waits while an update would cost the majority.
  terminationGracePeriodSeconds: 600
  {{- include "akkad.pod" $ | nindent 2 }}
  affinity:
    podAntiAffinity:
      {{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" (include "akkad.selector" (list $ $part) | fromYaml)) }}
      {{- if eq $.Values.antiAffinity "required" }}
      requiredDuringSchedulingIgnoredDuringExecution: {{- toYaml (list $term) | nindent 8 }}
      {{- else }}
      preferredDuringSchedulingIgnoredDuringExecution: {{- toYaml (list (dict "weight" 100 "podAffinityTerm" $term)) | nindent 8 }}
      {{- end }}
  {{- range $field, $value := pick $.Values "nodeSelector" "tolerations" "topologySpreadConstraints" "priorityClassName" }}
  {{- if $value }}
  {{ $field }}: {{- toYaml $value | nindent 4 }}
  {{- end }}
  {{- end }}
  initContainers:
    {{- include "akkad.prepareContainer" (list $ $part) | nindent 4 }}
  containers:
    {{- include "akkad.memberContainer" (list $ $part) | nindent 4 }}
  volumes:
    {{- include "akkad.memberVolumes" $ | nindent 4 }}
{{- end -}}
