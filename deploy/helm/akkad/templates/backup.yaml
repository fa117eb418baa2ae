{{- if .Values.backup.enabled }}
{{- $backup := .Values.backup }}
{{- if not (or $backup.target $backup.existingSecret) }}
{{- fail "backup.enabled needs backup.target" }}
{{- end }}
{{- include "akkad.requireChosenEncryption" . }}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "akkad.metadata" (list . "-backup" "") | nindent 2 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "akkad.metadata" (list . "-backup" "") | nindent 2 }}
spec:
  # Two may run at once, as during an update. If the log warns of If-None-Match, set the strategy Recreate.
  replicas: 1
  {{- if $backup.podSpec.hostNetwork }}
  # The port is the node's, so the old pod must go first.
  strategy: {type: Recreate}
  {{- end }}
  selector:
    matchLabels:
      {{- include "akkad.selector" (list . "-backup") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "akkad.selector" (list . "-backup") | nindent 8 }}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "2383"
    spec:
      serviceAccountName: {{ include "akkad.fullname" . }}-backup
      automountServiceAccountToken: false
      {{- mergeOverwrite (include "akkad.pod" . | fromYaml) $backup.podSpec | toYaml | nindent 6 }}
      containers:
        - name: backup
          {{- include "akkad.container" . | nindent 10 }}
          command: [akkadctl, backup, run]
          args:
            - $(BACKUP_TARGET)
            - --endpoints={{ join "," $backup.endpoints | default (include "akkad.endpoints" .) }}
            - --listen-metrics-url=http://0.0.0.0:2383
            {{- include "akkad.storageArgs" . | replace "\n" "\n            " }}
            {{- with $backup.encryptTo }}
            - --encrypt-to={{ join "," . }}
            {{- end }}
            {{- if $backup.unencrypted }}
            - --unencrypted
            {{- end }}
            {{- range $backup.extraArgs }}
            - {{ quote . }}
            {{- end }}
          {{- with $backup.existingSecret }}
          envFrom:
            - secretRef: {name: {{ quote . }}}
          {{- end }}
          env:
            {{- include "akkad.toolEnv" . | nindent 12 }}
            {{- include "akkad.targetEnv" . | replace "\n" "\n            " }}
            - {name: AKKAD_JAVA_OPTS, value: {{ quote $backup.javaOptions }}}
          ports:
            - {name: metrics, containerPort: 2383}
          resources: {{- toYaml $backup.resources | nindent 12 }}
          readinessProbe:
            httpGet: {path: /health, port: metrics}
          volumeMounts:
            {{- include "akkad.toolMounts" . | nindent 12 }}
            {{- if $backup.s3.caSecret }}
            - {name: storage, mountPath: /etc/akkad/storage, readOnly: true}
            {{- end }}
            {{- with $backup.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- include "akkad.toolVolumes" . | replace "\n" "\n        " }}
        {{- with $backup.s3.caSecret }}
        {{- include "akkad.secretVolume" (list "storage" .) | nindent 8 }}
        {{- end }}
        {{- with $backup.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
{{- end }}
