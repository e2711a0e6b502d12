# One campaign as a Kubernetes Indexed Job. `completions`, `parallelism` and the N of `--shard auto/N` are one number.
# The image (Dockerfile in this directory; each release includes it) has the program in /usr/bin/orrery and the scenarios in
# /scenarios. The claim is a volume that all pods write to.
# Afterwards, where the volume is mounted: orrery merge /out/shard-*/report.json
# A pod that has to go gets SIGTERM, and the campaign writes its report in some 5 of the 30 seconds that
# terminationGracePeriodSeconds gives it; the pod that takes its place goes on with it.
apiVersion: batch/v1
kind: Job
metadata:
  name: orrery-fuzz
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  podFailurePolicy:
    rules:
      # Whoever is evicted or preempted has not failed.
      - action: Ignore
        onPodConditions:
          - type: DisruptionTarget
      # Status 1 is a finding and 2 a bad argument: neither gets better by itself.
      - action: FailIndex
        onExitCodes:
          operator: In
          values: [1, 2]
  backoffLimitPerIndex: 1
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: fuzz
          image: orrery:latest
          imagePullPolicy: IfNotPresent
          command: ["/bin/sh", "-c"]
          args:
            - >-
              mkdir -p "/out/shard-$JOB_COMPLETION_INDEX" &&
              exec orrery fuzz /scenarios/raft/chaos.json --seeds 1..40000 --jobs 1
              --shard auto/8 --out "/out/shard-$JOB_COMPLETION_INDEX"
          resources:
            requests: {cpu: "1", memory: 512Mi}
            limits: {memory: 5Gi}
          volumeMounts:
            - {name: out, mountPath: /out}
      volumes:
        - name: out
          persistentVolumeClaim: {claimName: orrery-out}
