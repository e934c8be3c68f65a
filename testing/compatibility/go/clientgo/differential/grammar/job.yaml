# The Job controller handles changes of pods in batches, one second apart.
quiet: 1400ms
setup:
  - *node-a
  - do: create
    kind: Job
    with:
      metadata: {name: work, labels: !rarely [{team: batch}]}
      spec:
        parallelism: !any [null, 0, 2, 2, 3, 3, 3]
        completions: !any [null, null, 0, 1, 2, 3, 4, 5]
        backoffLimit: !maybe [0, 1, 2]
        suspend: !rarely [true, false]
        activeDeadlineSeconds: !rarely [86400]
        podReplacementPolicy: !rarely [Failed, TerminatingOrFailed]
        managedBy: !rarely [kubernetes.io/job-controller, kubernetes.io/job-controller, example.com/queue]
        template: {+: *pod-template, spec: {restartPolicy: !any [Never, Never, Never, OnFailure]}}
        +: !maybe
          - completionMode: Indexed
            completions: !any [1, 2, 3, 4]
            +: !rarely [{backoffLimitPerIndex: !any [0, 1], maxFailedIndexes: !maybe [0, 1]}]
            successPolicy: !maybe
              - rules:
                  - succeededIndexes: !maybe ["0", "1", "0-1", "0,2"]
                    succeededCount: !maybe [1, 2]
          - completionMode: Indexed
            completions: !any [2, 3]
            backoffLimitPerIndex: !maybe [0, 1]
        podFailurePolicy: !maybe
          - rules:
              - action: &action !any [FailJob, FailIndex, Ignore, Count]
                onExitCodes: {containerName: !maybe [main], operator: !any [In, NotIn], values: [1, 42]}
              - !maybe [{action: *action, onPodConditions: [{type: DisruptionTarget}]}]
  - *kubelet
changes:
  - *kubelet
  - *kubelet
  - *kubelet
  - &succeed {do: exit, pick: *pick, with: {code: 0}}
  - *succeed
  - *succeed
  - &fail {do: exit, pick: *pick, with: {code: !any [1, 2, 42]}}
  - *fail
  - {do: probe, pick: *pick, with: {ready: !any [true, false], restarts: !any [0, 1, 2]}}
  - do: patch
    kind: Job
    with:
      spec: !any
        - {suspend: !any [true, false]}
        - {parallelism: !any [0, 1, 3]}
        - !any [{parallelism: 1, completions: 1}, {parallelism: 2, completions: 2}, {parallelism: 4, completions: 4}]
  - !any
    # A deleted pod is replaced after a backoff of ten seconds.
    - {do: !any [delete, evict], kind: Pod, pick: *pick, quiet: 13}
    - {do: delete, kind: Job, with: *propagation}
    - {do: patch, kind: Job, with: {spec: {activeDeadlineSeconds: 0}}}
