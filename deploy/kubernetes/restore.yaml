# A pod for `nacre restore`, with the volume and the user of nacre-0: see docs/start/kubernetes.md.
# It has no labels, so no service sends clients to it.
apiVersion: v1
kind: Pod
metadata:
  name: nacre-restore
spec:
  automountServiceAccountToken: false
  enableServiceLinks: false
  terminationGracePeriodSeconds: 1
  securityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  containers:
    - name: nacre
      image: nacre # the same as in the StatefulSet
      command: [sleep, infinity]
      env:
        - name: NACRE_DATA_DIR
          value: /home/nacos/data/nacre
      resources:
        requests:
          cpu: 100m
          memory: 128Mi
        limits:
          memory: 1Gi
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop: [ALL]
      volumeMounts:
        - name: data
          mountPath: /home/nacos/data
        - name: tmp
          mountPath: /tmp
  volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-nacre-0
    - name: tmp
      emptyDir: {}
