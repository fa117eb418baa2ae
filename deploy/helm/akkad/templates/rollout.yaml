{{- if include "akkad.hasRollout" . }}
{{- $name := include "akkad.fullname" . }}
# Under OnDelete, neither `helm --wait` nor `kubectl rollout status` follows a StatefulSet. This pod is replaced at each
# change, and gets ready when all members are updated and ready.
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "akkad.metadata" (list . "-rollout" "") | nindent 2 }}
spec:
  replicas: 1
  # Or a rollback would find its earlier pod still ready.
  strategy: {type: Recreate}
  revisionHistoryLimit: 0
  progressDeadlineSeconds: 86400
  selector:
    matchLabels:
      {{- include "akkad.selector" (list . "-rollout") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "akkad.selector" (list . "-rollout") | nindent 8 }}
    spec:
      serviceAccountName: {{ $name }}-rollout
      # A pod on a lost node must not hold up its successor.
      terminationGracePeriodSeconds: 0
      {{- mergeOverwrite (include "akkad.pod" . | fromYaml) .Values.controller.podSpec | toYaml | nindent 6 }}
      initContainers:
        - name: await
          {{- include "akkad.container" . | nindent 10 }}
          command: [akkadctl, kubernetes, await, {{ include "akkad.checksum" . | quote }}]
          env:
            - {name: AKKAD_STATEFULSET, value: {{ $name }}}
            - {name: AKKAD_JAVA_OPTS, value: "-Xmx48m -XX:TieredStopAtLevel=1"}
          resources: {{- toYaml .Values.controller.resources | nindent 12 }}
          volumeMounts: [{name: tmp, mountPath: /tmp}]
      containers:
        - name: done
          {{- include "akkad.container" . | nindent 10 }}
          command: [sleep, infinity]
          resources: {{- toYaml .Values.controller.resources | nindent 12 }}
      volumes: [{name: tmp, emptyDir: {}}]
{{- end }}
