{{/* The value is absent after `helm upgrade --reuse-values` of an older release. */}}
{{- define "akkad.isOnDelete" -}}
{{- if ne (toString .Values.updateStrategy) "RollingUpdate" }}true{{ end -}}
{{- end -}}

{{/* Nothing waits for a plain manifest, and an edit of its StatefulSet would not reach that Deployment. */}}
{{- define "akkad.hasRollout" -}}
{{- if and (include "akkad.isOnDelete" .) (not .Values.plainManifests) }}true{{ end -}}
{{- end -}}

{{/* Changes with every upgrade that changes anything. */}}
{{- define "akkad.checksum" -}}
{{ list .Values .Chart.Version (include "akkad.memberPod" (list . "")) | toJson | sha256sum | trunc 10 }}
{{- end -}}

{{/*
Takes the root context and the live StatefulSet. A rolling update deletes the last pod at once, whichever others are
down. So it is refused while the majority needs that pod, unless it corrects the update that has taken another down.
*/}}
{{- define "akkad.requireSpareVoter" -}}
{{- $ := index . 0 -}}
{{- $set := index . 1 -}}
{{- $voters := int $set.spec.replicas -}}
{{- $changesPods := ne (dig "metadata" "annotations" "checksum/pods" "" $set) (include "akkad.memberPod" (list $ "") | sha256sum) -}}
{{- if and $changesPods (ge $voters 3) (int $.Values.replicaCount) (not (include "akkad.isOnDelete" $)) -}}
{{- $down := list -}}
{{- $corrects := false -}}
{{- range $i := until $voters -}}
{{- $name := printf "%s-%d" $set.metadata.name $i -}}
{{- $pod := lookup "v1" "Pod" $.Release.Namespace $name -}}
{{- $isReady := false -}}
{{- range dig "status" "conditions" list $pod -}}
{{- if and (eq .type "Ready") (eq .status "True") (not $pod.metadata.deletionTimestamp) }}{{ $isReady = true }}{{ end -}}
{{- end -}}
{{- if not $isReady -}}
{{- $down = append $down $name -}}
{{- $revision := dig "metadata" "labels" "controller-revision-hash" "" $pod -}}
{{- if and $revision (ne $revision $set.status.currentRevision) }}{{ $corrects = true }}{{ end -}}
{{- end -}}
{{- end -}}
{{- $last := printf "%s-%d" $set.metadata.name (sub $voters 1) -}}
{{- if and (eq (sub $voters (len $down)) (add1 (div $voters 2))) (not (has $last $down)) (not $corrects) -}}
{{- fail (printf "no voter is spare (not ready: %s), so updating %s would stop all writes. Repair that first, or set updateStrategy=OnDelete, which updates unready pods first" (join ", " $down) $last) -}}
{{- end -}}
{{- end -}}
{{- end -}}
