{{/* Quorate refuses the pod's address as the Host while it starts, and without accounts. */}}
{{- define "quorate.probe" -}}
port: http
scheme: {{ .Values.probeScheme }}
httpHeaders: [{ name: Host, value: localhost }]
{{- end }}
{{- $repository := required "image.repository is missing: build deploy/Dockerfile and push it to your registry" .Values.image.repository }}
{{- $areSeveral := gt (int .Values.replicas) 1 }}
{{- $env := .Values.env }}
{{- if (.Values.config.storage).postgres }}
{{- $address := dict "name" "POD_IP" "valueFrom" (dict "fieldRef" (dict "fieldPath" "status.podIP")) }}
{{- $url := dict "name" "QUORATE_REPLICA_URL" "value" (printf "%s://$(POD_IP):9320" (lower .Values.probeScheme)) }}
{{- $env = concat (list $address $url) $env }}
{{- else if $areSeveral }}
{{- fail "several replicas need config.storage.postgres" }}
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "quorate.metadata" . | nindent 2 }}
spec:
  replicas: {{ .Values.replicas }}
  {{- if $areSeveral }}
  updateStrategy: { type: RollingUpdate }
  minReadySeconds: 30 # a new standby collects samples before the next pod stops
  {{- end }}
  serviceName: {{ include "quorate.name" . }}
  podManagementPolicy: Parallel # so that an upgrade replaces a pod that never became ready
  selector:
    matchLabels: {{- include "quorate.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "quorate.labels" . | nindent 8 }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      serviceAccountName: {{ include "quorate.name" . }}
      enableServiceLinks: false # they would add QUORATE_… variables
      securityContext: {{ toJson .Values.podSecurityContext }}
      {{- range $key, $value := pick .Values "imagePullSecrets" "priorityClassName" "nodeSelector" "tolerations" "affinity" }}
      {{- if $value }}
      {{ $key }}: {{ toJson $value }}
      {{- end }}
      {{- end }}
      {{- /* Also for a single pod, so that adding a replica doesn't restart it. */}}
      {{- if not .Values.affinity }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- include "quorate.selector" . | nindent 18 }}
      {{- end }}
      containers:
        - name: quorate
          image: "{{ $repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - serve
            - --listen=:9320
            # Root owns the volume itself, so Quorate couldn't make that private.
            - --data=/var/lib/quorate/data
            - --config=/etc/quorate/config/quorate.yml
            {{- range .Values.extraArgs }}
            - {{ quote . }}
            {{- end }}
          env: {{ toJson $env }}
          envFrom: {{ toJson .Values.envFrom }}
          ports: [{ name: http, containerPort: 9320 }]
          startupProbe:
            httpGet: {{- include "quorate.probe" . | nindent 14 }}
              path: /-/ready
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 180 # a large data folder takes minutes
          readinessProbe:
            httpGet: {{- include "quorate.probe" . | nindent 14 }}
              path: /-/ready
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {{- include "quorate.probe" . | nindent 14 }}
              path: /-/healthy
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          resources: {{ toJson .Values.resources }}
          securityContext: {{ toJson .Values.securityContext }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/quorate }
            - { name: config, mountPath: /etc/quorate/config, readOnly: true }
            - { name: secrets, mountPath: /etc/quorate/secrets, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: config
          configMap:
            name: {{ include "quorate.name" . }}
        - name: secrets
          projected:
            defaultMode: 0440
            sources:
              {{- range prepend .Values.existingSecrets (include "quorate.name" .) }}
              - secret:
                  name: {{ quote . }}
              {{- end }}
        - { name: tmp, emptyDir: {} }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
