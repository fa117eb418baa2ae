{{- $name := include "akkad.fullname" . -}}
{{- $monitoring := .Values.monitoring -}}
{{- if $monitoring.podMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  {{- include "akkad.metadata" (list . "" "") | nindent 2 }}
    {{- with $monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    {{- include "akkad.selectParts" (list . "" "-replica" "-backup") | nindent 4 }}
  podMetricsEndpoints:
    - port: metrics
      # The jobs are NAME, NAME-replica and NAME-backup.
      relabelings:
        - sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_name]
          regex: akkad(.*)
          replacement: {{ $name }}${1}
          targetLabel: job
{{- end }}
{{- if $monitoring.rules.enabled }}
{{- $groups := list }}
{{- range $part := ternary (list "" "-backup") (list "") .Values.backup.enabled }}
{{- $own := printf "job=%q, namespace=%q" (print $name $part) $.Release.Namespace }}
{{- $rules := $.Files.Get (printf "files/akkad%s-rules.yml" $part) | replace (printf "job=\"akkad%s\"" $part) $own }}
{{- $groups = concat $groups (fromYaml $rules).groups }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "akkad.metadata" (list . "" "") | nindent 2 }}
    {{- with $monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  groups: {{- toYaml $groups | nindent 4 }}
{{- end }}
{{- if $monitoring.dashboard.enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "akkad.metadata" (list . "" "-dashboard") | nindent 2 }}
    {{- toYaml $monitoring.dashboard.labels | nindent 4 }}
data:
  akkad.json: {{ .Files.Get "files/dashboard.json" | toJson }}
{{- end }}
