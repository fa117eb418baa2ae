{{- $name := include "akkad.fullname" . -}}
{{- if and (not .Values.tls.peer.enabled) (or .Values.auth.enabled .Values.readReplicas.count) }}
{{- fail "auth.enabled and readReplicas.count need tls.peer.enabled, by which a new member proves who it is" }}
{{- end }}
{{- include "akkad.requireValidClusterName" . }}
{{- include "akkad.requireOwnNames" . }}
{{- include "akkad.requireSameClusterName" . }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- if ne (has "--peer-client-cert-auth" (first .spec.template.spec.containers).args) $.Values.tls.peer.enabled }}
{{- fail "tls.peer.enabled cannot be switched in a running cluster, because it is part of the members' addresses" }}
{{- end }}
{{- include "akkad.requireSpareVoter" (list $ .) }}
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
  {{- if not $.Values.plainManifests }}
  annotations:
    checksum/pods: {{ include "akkad.memberPod" (list $ $part) | sha256sum | quote }}
    {{- /* Argo CD leaves hooks out of its comparison, so it would not run the Job that renews the certificates. */}}
    checksum/secrets: {{ list $.Values.tls $.Values.auth | toJson | sha256sum | quote }}
    {{- if include "akkad.isOnDelete" $ }}
    checksum/rollout: {{ include "akkad.checksum" $ | quote }}
    updated-by: controller
    {{- end }}
  {{- else if include "akkad.isOnDelete" $ }}
  annotations:
    updated-by: controller
  {{- end }}
spec:
  serviceName: {{ $name }}{{ $part }}
  replicas: {{ $count }}
  # No pod is ready until a majority runs, so they must start together. Updates still go one by one.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  {{- if include "akkad.isOnDelete" $ }}
  {{- /*
  A client-side patch needs the null to remove a rollingUpdate that the last manifest lacked, as plain ones did.
  Otherwise it harms: server-side apply would keep the maxUnavailable that Kubernetes 1.37 fills in, and then be refused.
  */}}
  updateStrategy: {type: OnDelete{{ if $.Values.plainManifests }}, rollingUpdate: null{{ end }}}
  {{- else if not $.Values.plainManifests }}
  {{- $live := lookup "apps/v1" "StatefulSet" $.Release.Namespace (print $name $part) }}
  {{- if or (ne (dig "spec" "updateStrategy" "type" "" $live) "OnDelete") (dig "metadata" "annotations" "updated-by" "" $live) }}
  # Server-side apply can switch to OnDelete only if it owns these fields. What an operator has set by hand stays.
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: {partition: {{ dig "spec" "updateStrategy" "rollingUpdate" "partition" 0 $live }}}
  {{- else }}
  updateStrategy: {type: OnDelete}
  {{- end }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "akkad.selector" (list $ $part) | nindent 6 }}
  template:
    {{- include "akkad.memberPod" (list $ $part) | nindent 4 }}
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
