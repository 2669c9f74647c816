{{- if (.Values.networkPolicy).enabled }}
{{- $ports := dict "controller" "http" "webhook" "https" }}
{{- if (.Values.dashboard).url }}{{ $_ := set $ports "dashboard" "http" }}{{ end }}
{{- range $name, $port := $ports }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: convoy-{{ $name }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    app.kubernetes.io/part-of: convoy
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: convoy-{{ $name }}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - port: {{ $port }}
        {{- /* Flags such as --push-listen and --metrics-listen open more ports. */}}
        {{- range regexFindAll "--[a-z-]*listen[= ][^ ]*:[0-9]+" (join " " (get $.Values $name).args) -1 }}
        - port: {{ regexFind "[0-9]+$" . }}
        {{- end }}
      {{- with get $.Values.networkPolicy (print $name "From") }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
  egress: {{- toYaml ($.Values.networkPolicy.egress | default (list dict)) | nindent 4 }}
{{- end }}
{{- end }}
