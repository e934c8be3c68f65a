the first update of a PVC is stored even without a change:
- {send: POST /api/v1/namespaces/default/persistentvolumeclaims, body: {metadata: {name: a}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}, code: 201}
- {send: PATCH /api/v1/namespaces/default/persistentvolumeclaims/a, type: merge, body: {}, code: 200, again: false}
- {send: PATCH /api/v1/namespaces/default/persistentvolumeclaims/a, type: merge, body: {}, code: 200, again: true}

the first update of a Job is stored even without a change only if the Job had no labels:
- {send: POST /apis/batch/v1/namespaces/default/jobs, body: {metadata: {name: a}, spec: {template: {spec: &pod {restartPolicy: Never, containers: [{name: c, image: i}]}}}}, code: 201}
- {send: PATCH /apis/batch/v1/namespaces/default/jobs/a, type: merge, body: {}, code: 200, again: false}
- {send: PATCH /apis/batch/v1/namespaces/default/jobs/a, type: merge, body: {}, code: 200, again: true}
- {send: POST /apis/batch/v1/namespaces/default/jobs, body: {metadata: {name: b}, spec: {template: {metadata: {labels: {a: b}}, spec: *pod}}}, code: 201}
- {send: PATCH /apis/batch/v1/namespaces/default/jobs/b, type: merge, body: {}, code: 200, again: true}
