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
