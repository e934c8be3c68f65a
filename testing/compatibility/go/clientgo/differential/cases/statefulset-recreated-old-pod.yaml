# With two old pods left, Kubernetes keeps giving the deleted one the old template.
quiet: 400ms
steps:
  - {"do":"create","kind":"Node","with":{"metadata":{"name":"$NS-a"},"status":{"allocatable":{"cpu":"4","memory":"8Gi","pods":"20"},"conditions":[{"status":"True","type":"Ready"}]}}}
  - {"do":"create","kind":"StatefulSet","with":{"metadata":{"name":"web"},"spec":{"replicas":4,"podManagementPolicy":"Parallel","updateStrategy":{"type":"RollingUpdate"},"selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"app:1","name":"main"}]}}}}}
  - {"do":"kubelet"}
  - {"do":"patch","kind":"StatefulSet","with":{"spec":{"template":{"spec":{"containers":[{"image":"broken","name":"main"}]}}}}}
  - {"do":"kubelet"}
  - {"do":"delete","kind":"Pod","name":"web-0","with":{"gracePeriodSeconds":0}}
  - {"do":"kubelet"}
