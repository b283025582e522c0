{{/* A StatefulSet adds 11 characters to its name, for a label of at most 63. */}}
{{- define "quorate.name" -}}
{{- contains "quorate" .Release.Name | ternary .Release.Name (print .Release.Name "-quorate") | trunc 52 | trimSuffix "-" -}}
{{- end }}

{{- define "quorate.selector" -}}
app.kubernetes.io/name: quorate
app.kubernetes.io/instance: {{ quote .Release.Name }}
{{- end }}

{{- define "quorate.labels" -}}
{{ include "quorate.selector" . }}
app.kubernetes.io/version: {{ quote .Chart.AppVersion }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{- define "quorate.metadata" -}}
name: {{ include "quorate.name" . }}
namespace: {{ quote .Release.Namespace }}
labels: {{- include "quorate.labels" . | nindent 2 }}
{{- end }}
