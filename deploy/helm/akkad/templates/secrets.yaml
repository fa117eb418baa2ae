{{- $name := include "akkad.fullname" . -}}
{{- $tls := .Values.tls -}}
{{- $domain := printf "%s.svc" .Release.Namespace -}}
{{- $pods := list (printf "*.%s.%s" $name $domain) (printf "*.%s-replica.%s" $name $domain) -}}
{{- $served := concat $pods (list "localhost") $tls.client.extraDnsNames -}}
{{- range $service := list (printf "%s-client" $name) (printf "%s-replica-client" $name) -}}
{{- $served = concat $served (list $service (printf "%s.%s" $service $.Release.Namespace) (printf "%s.%s" $service $domain) (printf "%s.%s.cluster.local" $service $domain)) -}}
{{- end -}}

{{- /* The certificates to be made, by their authority. There are two, so that no client can pass for a member. */ -}}
{{- $wanted := dict "peer" list "client" list -}}
{{- if and $tls.peer.enabled (not $tls.peer.existingSecret) -}}
{{- $_ := set $wanted "peer" (list (dict "role" "peer" "cn" (printf "%s-peer" $name) "dns" $pods "ips" list)) -}}
{{- end -}}
{{- if and $tls.client.enabled (ne (empty $tls.client.existingSecret) (empty $tls.client.existingRootSecret)) -}}
{{- fail "set both tls.client.existingSecret and tls.client.existingRootSecret, or neither: they need one authority" -}}
{{- end -}}
{{- if and $tls.client.enabled (not $tls.client.existingSecret) -}}
{{- $server := dict "role" "server" "cn" (printf "%s-server" $name) "dns" $served "ips" (list "127.0.0.1") -}}
{{- $_ := set $wanted "client" (list $server (dict "role" "root" "cn" "root" "dns" list "ips" list)) -}}
{{- end -}}

{{- if $tls.certManager.issuerRef }}
{{- range concat $wanted.peer $wanted.client }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  {{- include "akkad.metadata" (list $ "" (printf "-%s" .role)) | nindent 2 }}
spec:
  secretName: {{ $name }}-{{ .role }}
  commonName: {{ .cn }}
  {{- with .dns }}
  dnsNames: {{ toJson . }}
  {{- end }}
  {{- with .ips }}
  ipAddresses: {{ toJson . }}
  {{- end }}
  duration: {{ mul $tls.days 24 }}h
  {{- if gt (int $tls.days) 21 }}
  # Every 14 days: only a renewal refreshes ca.crt, and by default an authority is renewed 30 days before it expires.
  renewBefore: {{ mul (sub $tls.days 14) 24 }}h
  {{- end }}
  usages: [digital signature, key encipherment, server auth, client auth]
  issuerRef: {{ toJson $tls.certManager.issuerRef }}
{{- end }}
{{- $wanted = dict }}
{{- end }}

{{- $_ := set $wanted "days" $tls.days }}
{{- $_ := set $wanted "renewal" $tls.renewal }}
{{- $_ := set $wanted "password" (and .Values.auth.enabled (not .Values.auth.existingSecret)) }}
{{- $events := ternary "pre-upgrade" "pre-install,pre-upgrade" (empty (or $wanted.peer $wanted.client $wanted.password)) }}
{{- $hook := dict "helm.sh/hook" $events "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- $early := merge (dict "helm.sh/hook-weight" "-1") $hook }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "akkad.metadata" (list . "-secrets" "") | nindent 2 }}
  annotations: {{- toYaml $early | nindent 4 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "akkad.metadata" (list . "-secrets" "") | nindent 2 }}
  annotations: {{- toYaml $early | nindent 4 }}
rules:
  - {apiGroups: [""], resources: [configmaps], resourceNames: [{{ $name }}-state], verbs: [get, update]}
  {{- if contains "pre-install" $events }}
  - {apiGroups: [""], resources: [secrets], verbs: [create]}
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, update]
    resourceNames:
      {{- range list "peer-ca" "peer" "client-ca" "server" "root" "root-password" }}
      - {{ $name }}-{{ . }}
      {{- end }}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "akkad.metadata" (list . "-secrets" "") | nindent 2 }}
  annotations: {{- toYaml $early | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-secrets}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}-secrets}
---
# Generates what is missing, and protects it and the state from pruning. With a wrong image, the upgrade ends here.
apiVersion: batch/v1
kind: Job
metadata:
  {{- /* A Job cannot be changed, so `kubectl apply` needs a new name for new values. */}}
  {{- include "akkad.metadata" (list . "-secrets" (printf "-%s" (include "akkad.checksum" .))) | nindent 2 }}
  annotations: {{- toYaml $hook | nindent 4 }}
spec:
  backoffLimit: 2
  activeDeadlineSeconds: 900
  ttlSecondsAfterFinished: 600
  template:
    metadata:
      labels:
        {{- include "akkad.selector" (list . "-secrets") | nindent 8 }}
        # A sidecar would keep the Job from ending.
        sidecar.istio.io/inject: "false"
      annotations: {linkerd.io/inject: disabled}
    spec:
      restartPolicy: Never
      serviceAccountName: {{ $name }}-secrets
      {{- mergeOverwrite (include "akkad.pod" . | fromYaml) .Values.controller.podSpec | toYaml | nindent 6 }}
      containers:
        - name: secrets
          {{- include "akkad.container" . | nindent 10 }}
          command: [akkadctl, kubernetes, secrets, {{ toJson $wanted | quote }}]
          env:
            - {name: AKKAD_STATEFULSET, value: {{ $name }}}
            {{- include "akkad.labelsEnv" . | nindent 12 }}
            - {name: AKKAD_JAVA_OPTS, value: -Xmx96m}
          resources: {{- toYaml .Values.controller.resources | nindent 12 }}
          volumeMounts: [{name: tmp, mountPath: /tmp}]
      volumes: [{name: tmp, emptyDir: {}}]
