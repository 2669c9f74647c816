{{- if (.Values.podMonitor).enabled }}
{{- range $name, $port := dict "controller" "http" "webhook" "https" }}
{{- $flag := regexFind "--metrics-listen[= ][^ ]*:[0-9]+" (join " " (get $.Values $name).args) }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: convoy-{{ $name }}
  namespace: {{ $.Release.Namespace | quote }}
  {{- with $.Values.podMonitor.labels }}
  labels:
    {{- range $key, $value := . }}
    {{ $key | quote }}: {{ $value | quote }}
    {{- end }}
  {{- end }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: convoy-{{ $name }}
  podMetricsEndpoints:
    - port: {{ $port }}
      # The label namespace of a metric is that of its Release.
      honorLabels: true
      {{- with $.Values.podMonitor.interval }}
      interval: {{ . | quote }}
      {{- end }}
      {{- if $flag }}
      relabelings:
        - sourceLabels: [__address__]
          regex: '(.*):\d+'
          targetLabel: __address__
          replacement: '${1}:{{ regexFind "[0-9]+$" $flag }}'
      {{- else if eq $port "https" }}
      scheme: https
      # The certificate is for the Service, not for the address of a pod.
      tlsConfig: { insecureSkipVerify: true }
      {{- end }}
{{- end }}
{{- end }}
