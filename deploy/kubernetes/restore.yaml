# Restores one process from a backup on standard input. docs/deploy.md has the steps.
# Replace NAME by paxon or paxon-kv, and NUMBER by the id of the process.
apiVersion: v1
kind: Pod
metadata:
  name: NAME-restore-NUMBER
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 65532
    runAsGroup: 65532
    fsGroup: 65532
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: {type: RuntimeDefault}
  containers:
    - name: paxon
      image: registry.example.com/paxon:v0.1.0
      args: [restore, "-"]
      stdin: true
      stdinOnce: true
      envFrom:
        - configMapRef: {name: NAME}
      env:
        - {name: PAXON_PROCESS, value: "NUMBER"}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
      volumeMounts:
        - {name: data, mountPath: /var/lib/paxon}
        - {name: secrets, mountPath: /etc/paxon, readOnly: true}
  volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-NAME-NUMBER}
    - name: secrets
      # Only a ConfigMap that names its files needs the Secret. A restore opens no port.
      secret: {secretName: NAME, defaultMode: 0440, optional: true}
