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

{{- range $side, $certificates := $wanted }}
{{- if $tls.certManager.issuerRef }}
{{- range $certificates }}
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
  usages: [digital signature, key encipherment, server auth, client auth]
  issuerRef: {{ toJson $tls.certManager.issuerRef }}
{{- end }}
{{- else if $certificates }}
{{- $suffix := printf "-%s-ca" $side }}
{{- $stored := (lookup "v1" "Secret" $.Release.Namespace (print $name $suffix)).data }}
{{- $ca := "" }}
{{- if $stored }}
{{- $ca = buildCustomCert (get $stored "tls.crt") (get $stored "tls.key") }}
{{- else }}
{{- $ca = genCA (print $name $suffix) 7300 }}
{{- end }}
---
# It outlives the release, so that the certificates which clients have stay valid.
apiVersion: v1
kind: Secret
type: kubernetes.io/tls
metadata:
  {{- include "akkad.metadata" (list $ "" $suffix) | nindent 2 }}
  annotations: {helm.sh/resource-policy: keep}
data:
  tls.crt: {{ b64enc $ca.Cert }}
  tls.key: {{ b64enc $ca.Key }}
{{- range $certificates }}
{{- $request := list . $tls.days $tls.renewal $ca.Cert | toJson | sha256sum }}
{{- $issued := lookup "v1" "Secret" $.Release.Namespace (printf "%s-%s" $name .role) }}
---
apiVersion: v1
kind: Secret
type: kubernetes.io/tls
metadata:
  {{- include "akkad.metadata" (list $ "" (printf "-%s" .role)) | nindent 2 }}
  # The certificate is issued anew when this changes.
  annotations: {checksum/request: {{ quote $request }}}
data:
  ca.crt: {{ b64enc $ca.Cert }}
  {{- if eq (dig "metadata" "annotations" "checksum/request" "" $issued) $request }}
  tls.crt: {{ get $issued.data "tls.crt" }}
  tls.key: {{ get $issued.data "tls.key" }}
  {{- else }}
  {{- $certificate := genSignedCert .cn .ips .dns (int $tls.days) $ca }}
  tls.crt: {{ b64enc $certificate.Cert }}
  tls.key: {{ b64enc $certificate.Key }}
  {{- end }}
{{- end }}
{{- end }}
{{- end }}
