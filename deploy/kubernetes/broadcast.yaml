# Three processes of a broadcast cluster, for Kubernetes 1.28 or later. docs/deploy.md is the manual.
# Set the image below, then:
#
#   paxon secret cluster.pem
#   (umask 077; openssl rand -hex 32 > token)
#   kubectl create secret generic paxon --from-file cluster.pem --from-file token
#   kubectl apply --filename broadcast.yaml
#
# If the cluster is new, found it once its pods are running:
#
#   kubectl exec paxon-1 -- paxon init
apiVersion: v1
kind: ConfigMap
metadata:
  name: paxon
  labels: {app.kubernetes.io/name: paxon}
data:
  PAXON_CLUSTER: demo
  # The processes that the cluster begins with. A pod with another number joins.
  PAXON_PEERS: 1=paxon-1.paxon-peers:7101,2=paxon-2.paxon-peers:7101,3=paxon-3.paxon-peers:7101
  # These files are those of the Secret.
  PAXON_TLS_SECRET: /etc/paxon/cluster.pem
  PAXON_API_TOKEN_FILE: /etc/paxon/token
  PAXON_TOKEN_FILE: /etc/paxon/token # For the commands of "kubectl exec".
  PAXON_LOG_FORMAT: json
  PAXON_API: ":7201"
  # These two fit the limit on memory below, by the formula in docs/operations.md.
  PAXON_API_CONNECTIONS: "2048"
  GOMEMLIMIT: 1700MiB
  # Older messages are dropped. The sum must leave room on the volume.
  PAXON_RETAIN_BYTES: 4GB
  PAXON_ABSENT_BYTES: 4GB
---
# A name for each process. No process is ready before it reaches the others, so the names must not wait for that.
apiVersion: v1
kind: Service
metadata:
  name: paxon-peers
  labels: {app.kubernetes.io/name: paxon}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: paxon}
  ports:
    - {name: links, port: 7101, targetPort: links}
    - {name: http, port: 7201, targetPort: http}
---
# For clients: the processes that are ready.
apiVersion: v1
kind: Service
metadata:
  name: paxon
  labels: {app.kubernetes.io/name: paxon}
spec:
  selector: {app.kubernetes.io/name: paxon}
  ports: [{name: http, port: 7201, targetPort: http}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: paxon
  labels: {app.kubernetes.io/name: paxon}
spec:
  serviceName: paxon-peers
  replicas: 3
  ordinals: {start: 1} # The number of a pod is the id of its process.
  podManagementPolicy: Parallel # The first pod is not ready alone.
  # A rolling update of parallel pods takes one down although another is down already. So pods are deleted by
  # hand: see "Upgrade, or change the settings" in docs/deploy.md.
  updateStrategy: {type: OnDelete}
  minReadySeconds: 10
  selector:
    matchLabels: {app.kubernetes.io/name: paxon}
  template:
    metadata:
      labels: {app.kubernetes.io/name: paxon}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          # One node must not take a majority with it. On a test cluster of one node, remove this rule.
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app.kubernetes.io/name: paxon}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: paxon}
      containers:
        - name: paxon
          image: registry.example.com/paxon:v0.1.0
          args: [node]
          envFrom:
            - configMapRef: {name: paxon}
          env:
            - name: PAXON_PROCESS
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}
            - name: PAXON_JOIN_AS
              value: paxon-$(PAXON_PROCESS).paxon-peers:7101
          ports:
            - {name: links, containerPort: 7101}
            - {name: http, containerPort: 7201}
          startupProbe: # A start that indexes the history reads the whole log, and a kill would undo that: a week.
            httpGet: {path: /healthz, port: http}
            periodSeconds: 2
            failureThreshold: 302400
          livenessProbe: # It does not depend on other processes, and spares one that has lost its volume.
            httpGet: {path: "/healthz?exclude=directory", port: http}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 2
            timeoutSeconds: 3
          resources: # No limit on the CPU: a throttled process misses heartbeats.
            requests: {cpu: 500m, memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/paxon}
            - {name: secrets, mountPath: /etc/paxon, readOnly: true}
      volumes:
        - name: secrets
          secret: {secretName: paxon, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: paxon
  labels: {app.kubernetes.io/name: paxon}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: paxon}
---
# Only the processes may reach the links. All pods may reach the ports for clients, which need the token.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: paxon
  labels: {app.kubernetes.io/name: paxon}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: paxon}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: paxon}
      ports: [{port: links}]
    - ports: [{port: http}]
