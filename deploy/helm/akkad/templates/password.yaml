{{- if and .Values.auth.enabled (not .Values.auth.existingSecret) }}
{{- $stored := lookup "v1" "Secret" .Release.Namespace (printf "%s-root-password" (include "akkad.fullname" .)) }}
# It outlives the release, because the volumes and the backup do.
apiVersion: v1
kind: Secret
metadata:
  {{- include "akkad.metadata" (list . "" "-root-password") | nindent 2 }}
  annotations: {helm.sh/resource-policy: keep}
data:
  password: {{ dig "data" "password" (randAlphaNum 32 | b64enc) $stored | quote }}
{{- end }}
