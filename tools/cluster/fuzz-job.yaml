# A fuzzing campaign as a Kubernetes Indexed Job. `completions` and N in `--shard auto/N` must be equal.
# The image (Dockerfile in this directory; each release includes it) has the program in /usr/bin/orrery and the scenarios in
# /scenarios. The PersistentVolumeClaim must name a volume that all pods can write to.
# Afterwards, where the volume is mounted: orrery merge /out/shard-*/report.json
# A pod that is terminated gets SIGTERM. The campaign then writes its report, in about 5 of the 30 seconds that
# terminationGracePeriodSeconds allows, and the replacement pod resumes from there.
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
      # Eviction and preemption do not count as failures.
      - action: Ignore
        onPodConditions:
          - type: DisruptionTarget
      # Exit status 1 means that a failure was found, 2 a bad argument, and 4 an undecided result. A retry would change none.
      - action: FailIndex
        onExitCodes:
          operator: In
          values: [1, 2, 4]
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
