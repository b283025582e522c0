{{- $config := deepCopy .Values.config }}
{{- with .Values.ingress }}
{{- if .enabled }}
{{- $url := printf "%s://%s%s" (empty .tlsSecret | ternary "http" "https") .host (trimSuffix "/" .path) }}
{{- $config = merge $config (dict "self" (dict "external_url" $url)) }}
{{- end }}
{{- end }}
{{- if and .Values.rbac.readLogs $config.kubernetes }}
{{- $config = merge $config (dict "kubernetes" (dict "read_logs" true)) }}
{{- end }}
{{- if hasKey .Values.files "quorate.yml" }}
{{- fail "files can't have a quorate.yml: put its content into config" }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "quorate.metadata" . | nindent 2 }}
data:
  quorate.yml: | {{- toYaml $config | nindent 4 }}
  {{- range $name, $text := .Values.files }}
  {{ quote $name }}: {{ toJson $text }}
  {{- end }}
---
apiVersion: v1
kind: Secret
metadata: {{- include "quorate.metadata" . | nindent 2 }}
{{- with .Values.secrets }}
data:
  {{- range $name, $text := . }}
  {{ quote $name }}: {{ b64enc $text | quote }}
  {{- end }}
{{- end }}
