{{- if .Values.podDisruptionBudget.enabled }}
---
# Nodes are drained one voter at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "akkad.metadata" (list . "" "") | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "akkad.selector" (list . "") | nindent 6 }}
{{- end }}
{{- if .Values.networkPolicy.enabled }}
{{- include "akkad.requireChosenClients" . }}
{{- $clients := .Values.networkPolicy.clients | default "namespace" }}
---
# Only members reach the peer port. Anybody may read the metrics.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "akkad.metadata" (list . "" "") | nindent 2 }}
spec:
  podSelector:
    {{- include "akkad.selectParts" (list . "" "-replica") | nindent 4 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 2380}]
      from:
        - podSelector:
            {{- include "akkad.selectParts" (list . "" "-replica") | nindent 12 }}
    - ports: [{port: 2379}]
      {{- if kindIs "slice" $clients }}
      from:
        - podSelector:
            {{- include "akkad.selectParts" (list . "" "-replica" "-controller" "-backup") | nindent 12 }}
        {{- toYaml $clients | nindent 8 }}
      {{- else if ne $clients "anybody" }}
      from:
        # Every pod of this namespace.
        - podSelector: {}
      {{- end }}
    - ports: [{port: 2381}]
{{- end }}
