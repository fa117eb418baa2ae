{{- if and .Values.backup.enabled .Values.backup.verifySchedule }}
{{- $backup := .Values.backup }}
{{- if and $backup.encryptTo (not $backup.identitySecret) }}
{{- fail "backup.verifySchedule needs backup.identitySecret, because the backup is encrypted" }}
{{- end }}
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "akkad.metadata" (list . "-verify" "") | nindent 2 }}
spec:
  schedule: {{ quote $backup.verifySchedule }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 1
      activeDeadlineSeconds: 43200
      template:
        metadata:
          labels:
            {{- include "akkad.selector" (list . "-verify") | nindent 12 }}
        spec:
          restartPolicy: Never
          serviceAccountName: {{ include "akkad.fullname" . }}-backup
          automountServiceAccountToken: false
          {{- mergeOverwrite (include "akkad.pod" . | fromYaml) $backup.podSpec | toYaml | nindent 10 }}
          containers:
            - name: verify
              {{- include "akkad.container" . | nindent 14 }}
              command: [akkadutl, backup, verify]
              args:
                - $(BACKUP_TARGET)
                - --newest
                {{- include "akkad.storageArgs" . | replace "\n" "\n                " }}
                {{- range $backup.extraArgs }}
                {{- if hasPrefix "--s3-" . }}
                - {{ quote . }}
                {{- end }}
                {{- end }}
                {{- if $backup.identitySecret }}
                - --identity=/etc/akkad/identity/identity
                {{- end }}
              {{- with $backup.existingSecret }}
              envFrom:
                - secretRef: {name: {{ quote . }}}
              {{- end }}
              env:
                {{- include "akkad.targetEnv" . | replace "\n" "\n                " }}
                - {name: AKKAD_JAVA_OPTS, value: {{ quote $backup.javaOptions }}}
              resources: {{- toYaml $backup.resources | nindent 16 }}
              volumeMounts:
                - {name: tmp, mountPath: /tmp}
                {{- if $backup.s3.caSecret }}
                - {name: storage, mountPath: /etc/akkad/storage, readOnly: true}
                {{- end }}
                {{- if $backup.identitySecret }}
                - {name: identity, mountPath: /etc/akkad/identity, readOnly: true}
                {{- end }}
                {{- with $backup.extraVolumeMounts }}
                {{- toYaml . | nindent 16 }}
                {{- end }}
          volumes:
            - {name: tmp, emptyDir: {}}
            {{- with $backup.s3.caSecret }}
            {{- include "akkad.secretVolume" (list "storage" .) | nindent 12 }}
            {{- end }}
            {{- with $backup.identitySecret }}
            {{- include "akkad.secretVolume" (list "identity" .) | nindent 12 }}
            {{- end }}
            {{- with $backup.extraVolumes }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
{{- end }}
