image:
  # Required: where you have pushed the image of deploy/Dockerfile.
  repository: ''
  # Empty: the chart's appVersion.
  tag: ''
  pullPolicy: IfNotPresent
imagePullSecrets: []

# More than one need config.storage.postgres, with a password_file from existingSecrets. Unless affinity is set, they run on different nodes.
replicas: 1

# The content of quorate.yml. By default, self.external_url is the address of the ingress.
config:
  kubernetes:
    # Finds the clusters by their labels.
    enabled: true
    # Empty: all.
    namespaces: []
# The texts of more files beside it, such as rules, by name.
files: {}
# The texts of files in /etc/quorate/secrets, by name, for keys such as password_file.
secrets: {}
# The names of your own Secrets. Their keys become files in that folder, too.
existingSecrets: []

extraArgs: []
env: []
envFrom: []

persistence:
  size: 50Gi
  # Empty: the cluster's default.
  storageClass: ''

service:
  type: ClusterIP
  port: 9320
  # For listen_push, such as { name: otlp-grpc, port: 4317 }.
  extraPorts: []

ingress:
  enabled: false
  className: ''
  annotations: {}
  host: ''
  # Any other path needs an image that was built with this QUORATE_BASE_PATH.
  path: /
  # The Secret with the certificate. Empty: plain HTTP.
  tlsSecret: ''

serviceAccount:
  annotations: {}
rbac:
  # Lets discovery list and watch objects in all namespaces. It may read no Secret.
  create: true
  # Lets Quorate read the last lines of a pod that is in trouble, to quote them in its incident. Logs may contain users' data.
  readLogs: false
  # To scrape kubelets, for example: { apiGroups: [''], resources: [nodes/metrics], verbs: [get] }
  extraRules: []

# HTTPS if extraArgs turn on TLS.
probeScheme: HTTP

# No CPU limit: it would delay heartbeats.
resources:
  requests: { cpu: 250m, memory: 1Gi }
  limits: { memory: 2Gi }

podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }

podAnnotations: {}
priorityClassName: ''
nodeSelector: {}
tolerations: []
affinity: {}
