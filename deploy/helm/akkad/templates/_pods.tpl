{{/* What every pod's spec has. */}}
{{- define "akkad.pod" -}}
# A Service named etcd would otherwise set variables that look like flags.
enableServiceLinks: false
{{- with .Values.imagePullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
securityContext: {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- end -}}

{{/* What every container has. */}}
{{- define "akkad.container" -}}
{{- $repository := required "set image.repository to an image built from deploy/docker/Dockerfile" .Values.image.repository -}}
image: {{ $repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
# The root is read-only, and commands write their files here.
workingDir: /tmp
securityContext: {{- toYaml .Values.securityContext | nindent 2 }}
{{- end -}}

{{/* The variables with which akkadctl finds the release, and is root. */}}
{{- define "akkad.toolEnv" -}}
- name: POD_NAMESPACE
  valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
- {name: AKKAD_STATEFULSET, value: {{ include "akkad.fullname" . }}}
{{- if .Values.tls.client.enabled }}
- {name: ETCDCTL_CACERT, value: /etc/akkad/root/ca.crt}
- {name: ETCDCTL_CERT, value: /etc/akkad/root/tls.crt}
- {name: ETCDCTL_KEY, value: /etc/akkad/root/tls.key}
{{- end }}
{{- if .Values.auth.enabled }}
- {name: ETCDCTL_USER, value: root}
- {name: ETCDCTL_PASSWORD_FILE, value: /etc/akkad/password/password}
{{- else if include "akkad.mountsPassword" . }}
# A rollback to these values leaves authentication on. akkadctl then finds the password here.
- {name: AKKAD_ROOT_PASSWORD_FILE, value: /etc/akkad/password/password}
{{- end }}
{{- end -}}

{{/* The backup of another cluster must not send it there unasked. */}}
{{- define "akkad.mountsPassword" -}}
{{- if or .Values.auth.enabled (not (or .Values.plainManifests .Values.backup.endpoints)) }}true{{ end -}}
{{- end -}}

{{/* For the objects that a pod creates. */}}
{{- define "akkad.labelsEnv" -}}
- {name: AKKAD_LABELS, value: {{ include "akkad.selector" (list . "") | fromYaml | toJson | squote }}}
{{- end -}}

{{- define "akkad.toolMounts" -}}
- {name: tmp, mountPath: /tmp}
{{- if .Values.tls.client.enabled }}
- {name: root, mountPath: /etc/akkad/root, readOnly: true}
{{- end }}
{{- if include "akkad.mountsPassword" . }}
- {name: password, mountPath: /etc/akkad/password, readOnly: true}
{{- end }}
{{- end -}}

{{/* All but tmp, whose size differs. */}}
{{- define "akkad.toolVolumes" -}}
{{- $name := include "akkad.fullname" . -}}
{{- if .Values.tls.client.enabled }}
{{ include "akkad.secretVolume" (list "root" (.Values.tls.client.existingRootSecret | default (printf "%s-root" $name))) }}
{{- end }}
{{- if include "akkad.mountsPassword" . }}
{{- $secret := .Values.auth.existingSecret | default (printf "%s-root-password" $name) }}
- {name: password, secret: {secretName: {{ quote $secret }}, defaultMode: 288, optional: {{ not .Values.auth.enabled }}}}
{{- end }}
{{- end -}}

{{/* Takes the volume's name and the secret's. The mode is 0440. */}}
{{- define "akkad.secretVolume" -}}
- {name: {{ index . 0 }}, secret: {secretName: {{ index . 1 | quote }}, defaultMode: 288}}
{{- end -}}

{{- define "akkad.storageArgs" -}}
{{- with .Values.backup.s3.endpoint }}
- {{ printf "--s3-endpoint=%s" . | quote }}
{{- end }}
{{- if .Values.backup.s3.caSecret }}
- --s3-cacert=/etc/akkad/storage/ca.crt
{{- end }}
{{- end -}}

{{/* For the init containers and the controller. */}}
{{- define "akkad.readBackupArgs" -}}
{{- include "akkad.storageArgs" . }}
{{- range .Values.backup.extraArgs }}
{{- if hasPrefix "--s3-" . }}
- {{ quote . }}
{{- end }}
{{- end }}
{{- if not .Values.plainManifests }}
- --has-backup=true
{{- end }}
{{- end -}}

{{- define "akkad.targetEnv" -}}
{{- with .Values.backup.target }}
- {name: BACKUP_TARGET, value: {{ quote . }}}
{{- end }}
{{- end -}}
