{{- $name := include "akkad.fullname" . -}}
# What the controller and the init containers know of the cluster. It outlives the release, as the volumes do: it is what
# keeps a cluster that has lost them from founding an empty one.
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "akkad.metadata" (list . "" "-state") | nindent 2 }}
  {{- if not .Values.plainManifests }}
  annotations: {helm.sh/resource-policy: keep}
  {{- end }}
{{- range $part := list "" "-controller" }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "akkad.metadata" (list $ $part "") | nindent 2 }}
  {{- if and (not $part) $.Values.serviceAccount.annotations }}
  annotations: {{- toYaml $.Values.serviceAccount.annotations | nindent 4 }}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "akkad.metadata" (list $ $part "") | nindent 2 }}
rules:
  - {apiGroups: [""], resources: [configmaps], resourceNames: [{{ $name }}-state], verbs: [get, update]}
  - {apiGroups: [apps], resources: [statefulsets], resourceNames: [{{ $name }}, {{ $name }}-replica], verbs: [get]}
  {{- if $part }}
  - {apiGroups: [""], resources: [events], verbs: [create]}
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
          env:
            {{- include "akkad.toolEnv" . | nindent 12 }}
            - name: ETCDCTL_ENDPOINTS
              value: {{ include "akkad.endpoints" . }}
            - {name: AKKAD_JAVA_OPTS, value: "-Xmx96m -XX:TieredStopAtLevel=1"}
          resources: {{- toYaml .Values.controller.resources | nindent 12 }}
          volumeMounts:
            {{- include "akkad.toolMounts" . | nindent 12 }}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- include "akkad.toolVolumes" . | replace "\n" "\n        " }}
