{{/* What the operator has to choose. These checks need the API server, so `helm template` passes them. */}}

{{/* The default would cut off the clients that an open release has in other namespaces, and nobody knows who they are. */}}
{{- define "akkad.requireChosenClients" -}}
{{- if not .Values.networkPolicy.clients -}}
{{- $name := include "akkad.fullname" . -}}
{{- range dig "spec" "ingress" list (lookup "networking.k8s.io/v1" "NetworkPolicy" .Release.Namespace $name) -}}
{{- if and (not .from) (contains "2379" (toJson .ports)) -}}
{{- fail (printf "the network policy %s admits anybody to the client port, and this upgrade would cut off all clients outside the namespace %s. Choose the clients: set networkPolicy.clients=namespace, or to a list of peers, or to anybody. See docs/deploy/helm.md" $name $.Release.Namespace) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* The backup's pod refuses the same, but only Helm can say so before anything has changed. */}}
{{- define "akkad.requireChosenEncryption" -}}
{{- $backup := .Values.backup -}}
{{- $flags := join "\n" $backup.extraArgs -}}
{{- $hasRecipient := or $backup.encryptTo (regexMatch "(?m)^--(encrypt-to|recipients-file)" $flags) -}}
{{- if and $hasRecipient $backup.unencrypted -}}
{{- fail "backup.unencrypted contradicts the backup's recipients: set it to false, or remove them" -}}
{{- else if not (or $hasRecipient $backup.unencrypted (regexMatch "(?m)^--unencrypted" $flags)) -}}
{{- /* Unlike the look-up of one object, that of a list tells "there is none" from "there is no server". */ -}}
{{- with lookup "apps/v1" "Deployment" .Release.Namespace "" -}}
{{- $goesOn := false -}}
{{- range .items -}}
{{- if eq .metadata.name (printf "%s-backup" (include "akkad.fullname" $)) -}}
{{- $target := dict "name" "BACKUP_TARGET" "value" $backup.target -}}
{{- $goesOn = or (not $backup.target) (has $target (first .spec.template.spec.containers).env) -}}
{{- end -}}
{{- end -}}
{{- if not $goesOn -}}
{{- fail "a new backup needs a recipient, or whoever reads the bucket gets every secret. Set backup.encryptTo, or choose backup.unencrypted=true. See docs/deploy/helm.md" -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
