{{- $name := include "akkad.fullname" . -}}
{{- if and (not .Values.tls.peer.enabled) (or .Values.auth.enabled .Values.readReplicas.count) }}
{{- fail "auth.enabled and readReplicas.count need tls.peer.enabled, by which a new member proves who it is" }}
{{- end }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- if ne (has "--peer-client-cert-auth" (first .spec.template.spec.containers).args) $.Values.tls.peer.enabled }}
{{- fail "tls.peer.enabled cannot be switched in a running cluster, because it is part of the members' addresses" }}
{{- end }}
{{- end }}
{{- range $part, $count := dict "" .Values.replicaCount "-replica" .Values.readReplicas.count }}
{{- if or (not $part) $count }}
---
# A DNS name for each pod, ready or not: members must find each other before a majority of them can be ready.
apiVersion: v1
kind: Service
metadata:
  {{- include "akkad.metadata" (list $ $part "") | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "akkad.selector" (list $ $part) | nindent 4 }}
  ports:
    - {name: client, port: 2379}
    - {name: peer, port: 2380}
    - {name: metrics, port: 2381}
---
# For clients: only the ready members.
apiVersion: v1
kind: Service
metadata:
  {{- include "akkad.metadata" (list $ $part "-client") | nindent 2 }}
spec:
  selector:
    {{- include "akkad.selector" (list $ $part) | nindent 4 }}
  ports:
    - {name: client, port: 2379}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "akkad.metadata" (list $ $part "") | nindent 2 }}
spec:
  serviceName: {{ $name }}{{ $part }}
  replicas: {{ $count }}
  # No pod is ready until a majority runs, so they must start together. Updates still go one by one.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  selector:
    matchLabels:
      {{- include "akkad.selector" (list $ $part) | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "akkad.selector" (list $ $part) | nindent 8 }}
        {{- with $.Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        kubectl.kubernetes.io/default-container: akkad
        prometheus.io/scrape: "true"
        prometheus.io/port: "2381"
        {{- with $.Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ $name }}
      # The pre-stop hook of a member that is scaled away waits up to 45 s for its removal.
      terminationGracePeriodSeconds: 60
      {{- include "akkad.pod" $ | nindent 6 }}
      affinity:
        podAntiAffinity:
          {{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" (include "akkad.selector" (list $ $part) | fromYaml)) }}
          {{- if eq $.Values.antiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution: {{- toYaml (list $term) | nindent 12 }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution: {{- toYaml (list (dict "weight" 100 "podAffinityTerm" $term)) | nindent 12 }}
          {{- end }}
      {{- range $field, $value := pick $.Values "nodeSelector" "tolerations" "topologySpreadConstraints" "priorityClassName" }}
      {{- if $value }}
      {{ $field }}: {{- toYaml $value | nindent 8 }}
      {{- end }}
      {{- end }}
      initContainers:
        {{- include "akkad.prepareContainer" (list $ $part) | nindent 8 }}
      containers:
        {{- include "akkad.memberContainer" (list $ $part) | nindent 8 }}
      volumes:
        {{- include "akkad.memberVolumes" $ | nindent 8 }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $.Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ $.Values.persistence.size }}}
{{- end }}
{{- end }}
{{- with .Values.limits }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "akkad.metadata" (list $ "" "-limits") | nindent 2 }}
data:
  limits.yaml: |
    # The controller and the backup are root, and must not be held up.
    - {client: root}
    {{- range . }}
    - {{ toJson . }}
    {{- end }}
{{- end }}
