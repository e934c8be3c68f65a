source: pkg/apis/flowcontrol/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: flowcontrol.apiserver.k8s.io/v1, kind: PriorityLevelConfiguration, metadata: {name: x}, spec: {type: Limited, limited: {limitResponse: {type: Reject}}}}
created:
- {sent: {}, comes: {/spec/limited: {limitResponse: {type: Reject}, nominalConcurrencyShares: 30, lendablePercent: 0}}, source: SetDefaults_LimitedPriorityLevelConfiguration}
- {sent: {/spec/limited/nominalConcurrencyShares: 0}, comes: {/spec/limited/nominalConcurrencyShares: 0}, source: SetDefaults_LimitedPriorityLevelConfiguration}
- {sent: {/spec/limited/lendablePercent: 20}, comes: {/spec/limited/lendablePercent: 20, /spec/limited/borrowingLimitPercent: null}, source: SetDefaults_LimitedPriorityLevelConfiguration}
- {sent: {/spec/limited/limitResponse: {type: Queue}}, comes: {/spec/limited/limitResponse: {type: Queue}}, source: zz_generated.defaults.go}
- {sent: {/spec/limited/limitResponse: {type: Queue, queuing: {}}}, comes: {/spec/limited/limitResponse/queuing: {queues: 64, handSize: 8, queueLengthLimit: 50}}, source: SetDefaults_QueuingConfiguration}
- {sent: {/spec/limited/limitResponse: {type: Queue, queuing: {queues: 0, handSize: 2}}}, comes: {/spec/limited/limitResponse/queuing: {queues: 64, handSize: 2, queueLengthLimit: 50}}, source: SetDefaults_QueuingConfiguration}
- {sent: {/spec/limited/limitResponse: {type: Queue, queuing: {queues: 1, handSize: 1, queueLengthLimit: 1}}}, comes: {/spec/limited/limitResponse/queuing: {queues: 1, handSize: 1, queueLengthLimit: 1}}, source: SetDefaults_QueuingConfiguration}
- {sent: {/spec: {type: Exempt}}, comes: {/spec: {type: Exempt}}, source: zz_generated.defaults.go}
- {sent: {/spec: {type: Exempt, exempt: {}}}, comes: {/spec/exempt: {nominalConcurrencyShares: 0, lendablePercent: 0}}, source: SetDefaults_ExemptPriorityLevelConfiguration}
- {sent: {/spec: {type: Exempt, exempt: {lendablePercent: 5}}}, comes: {/spec/exempt: {nominalConcurrencyShares: 0, lendablePercent: 5}}, source: SetDefaults_ExemptPriorityLevelConfiguration}
- {sent: {/spec: {type: Limited}}, comes: {/spec: {type: Limited}}, source: zz_generated.defaults.go}
