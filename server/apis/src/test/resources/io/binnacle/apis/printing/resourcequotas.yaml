resource: resourcequotas
apiVersion: v1
kind: ResourceQuota
rows:
- name: not yet counted
  object: {spec: {hard: {pods: '10'}}}
  cells: ["x", "", "", "60m"]
- name: requests and limits
  object:
    spec: {hard: {pods: '10', limits.cpu: '4', limits.memory: 8Gi, requests.cpu: '2'}}
    status:
      hard: {pods: '10', limits.cpu: '4', limits.memory: 8Gi, requests.cpu: '2', count/jobs.batch: '3', limitsx: '1', limits: '2'}
      used: {pods: '3', limits.cpu: 500m, requests.cpu: 250m}
  cells: ["x", "count/jobs.batch: 0/3, limits: 0/2, limitsx: 0/1, pods: 3/10, requests.cpu: 250m/2", "limits.cpu: 500m/4, limits.memory: 0/8Gi", "60m"]
