{{- $name := include "akkad.fullname" . -}}
{{- $backup := ternary .Values.backup (dict "s3" dict) (and .Values.backup.enabled (empty .Values.backup.endpoints)) -}}
# Where the init containers report what their volumes hold. The controller creates {{ $name }}-state itself, so that no
# upgrade replaces it.
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "akkad.metadata" (list . "" "-volumes") | nindent 2 }}
{{- $parts := list "" "-controller" }}
{{- if include "akkad.hasRollout" . }}{{ $parts = append $parts "-rollout" }}{{ end }}
{{- range $part := $parts }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "akkad.metadata" (list $ $part "") | nindent 2 }}
  {{- if and (not $part) $.Values.serviceAccount.annotations }}
  annotations: {{- toYaml $.Values.serviceAccount.annotations | nindent 4 }}
  {{- else if and (eq $part "-controller") $backup.enabled $.Values.serviceAccount.annotations }}
  annotations: {{- toYaml $.Values.serviceAccount.annotations | nindent 4 }}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "akkad.metadata" (list $ $part "") | nindent 2 }}
rules:
  - {apiGroups: [""], resources: [configmaps], resourceNames: [{{ $name }}-state, {{ $name }}-volumes], verbs: [get]}
  - {apiGroups: [apps], resources: [statefulsets], resourceNames: [{{ $name }}, {{ $name }}-replica], verbs: [get]}
  {{- if not $part }}
  - {apiGroups: [""], resources: [configmaps], resourceNames: [{{ $name }}-volumes], verbs: [update]}
  - apiGroups: [""]
    resources: [pods]
    verbs: [get]
    resourceNames: [{{ range $i := until 5 }}{{ if $i }}, {{ end }}{{ $name }}-{{ $i }}{{ end }}]
  {{- else if eq $part "-controller" }}
  - {apiGroups: [""], resources: [configmaps], resourceNames: [{{ $name }}-state], verbs: [update]}
  - {apiGroups: [""], resources: [configmaps, events], verbs: [create]}
  - {apiGroups: [""], resources: [pods], verbs: [list]}
  - apiGroups: [""]
    resources: [pods]
    verbs: [delete]
    resourceNames: [{{ range $i := until 5 }}{{ if $i }}, {{ end }}{{ $name }}-{{ $i }}{{ end }}
      {{- range $i := until 9 }}, {{ $name }}-replica-{{ $i }}{{ end }}]
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "akkad.metadata" (list $ $part "") | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}{{ $part }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}{{ $part }}}
{{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "akkad.metadata" (list . "-controller" "") | nindent 2 }}
spec:
  # Two may run at once, as during an update.
  replicas: 1
  selector:
    matchLabels:
      {{- include "akkad.selector" (list . "-controller") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "akkad.selector" (list . "-controller") | nindent 8 }}
    spec:
      serviceAccountName: {{ $name }}-controller
      {{- mergeOverwrite (include "akkad.pod" . | fromYaml) .Values.controller.podSpec | toYaml | nindent 6 }}
      containers:
        - name: controller
          {{- include "akkad.container" . | nindent 10 }}
          command: [akkadctl, kubernetes, control{{ if .Values.auth.enabled }}, --enable-auth{{ end }}]
          {{- with $backup.existingSecret }}
          envFrom:
            - secretRef: {name: {{ quote . }}, optional: true}
          {{- end }}
          env:
            {{- include "akkad.toolEnv" . | nindent 12 }}
            - name: ETCDCTL_ENDPOINTS
              value: {{ include "akkad.endpoints" . }}
            - {name: AKKAD_REPORTS, value: {{ $name }}-volumes}
            {{- include "akkad.labelsEnv" . | nindent 12 }}
            {{- if $backup.enabled }}
            {{- include "akkad.targetEnv" . | replace "\n" "\n            " }}
            - name: BACKUP_FLAGS
              value: {{ include "akkad.readBackupArgs" . | fromYamlArray | join "\n" | quote }}
            {{- end }}
            - {name: AKKAD_JAVA_OPTS, value: "-Xmx96m -XX:TieredStopAtLevel=1"}
          resources: {{- toYaml .Values.controller.resources | nindent 12 }}
          volumeMounts:
            {{- include "akkad.toolMounts" . | nindent 12 }}
            {{- if $backup.s3.caSecret }}
            - {name: storage, mountPath: /etc/akkad/storage, readOnly: true}
            {{- end }}
      volumes:
        {{- with $backup.s3.caSecret }}
        - {name: storage, secret: {secretName: {{ quote . }}, optional: true}}
        {{- end }}
        - {name: tmp, emptyDir: {}}
        {{- include "akkad.toolVolumes" . | replace "\n" "\n        " }}
