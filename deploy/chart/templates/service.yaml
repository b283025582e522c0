apiVersion: v1
kind: Service
metadata: {{- include "quorate.metadata" . | nindent 2 }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "quorate.selector" . | nindent 4 }}
  ports:
    - name: http
      port: {{ .Values.service.port }}
      targetPort: http
    {{- range .Values.service.extraPorts }}
    - {{ toJson . }}
    {{- end }}
{{- /*
A stable name for each pod. One headless Service for all would have to be the serviceName of the StatefulSet, which an
upgrade can't change.
*/}}
{{- if gt (int .Values.replicas) 1 }}
{{- range $index := until (int .Values.replicas) }}
{{- $pod := printf "%s-%d" (include "quorate.name" $) $index }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $pod }}
  namespace: {{ quote $.Release.Namespace }}
  labels: {{- include "quorate.labels" $ | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: {{ $pod }}
  ports: [{ name: http, port: 9320 }]
{{- end }}
{{- end }}
