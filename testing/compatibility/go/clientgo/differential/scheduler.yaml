# Both schedulers choose the feasible node with the lowest `rank`, because kube-scheduler breaks ties at random.
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
percentageOfNodesToScore: 100
profiles:
  - schedulerName: default-scheduler
    plugins:
      score:
        disabled: [{name: "*"}]
        enabled: [{name: NodeAffinity, weight: 1}]
    pluginConfig:
      - name: NodeAffinity
        args:
          addedAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
              - {weight: 100, preference: {matchExpressions: [{key: rank, operator: In, values: ["1"]}]}}
              - {weight: 50, preference: {matchExpressions: [{key: rank, operator: In, values: ["2"]}]}}
