// A chart whose pods really depend on their settings and on their data.
import { BOX } from './images.ts';

export const VALUES = {
  image: BOX,
  greeting: 'monday',
  migration: 'true',
  settings: { DB_PORT: '5432' } as Record<string, string>,
  password: 'first-password',
  hasDatabase: true,
};

/** The node has no provisioner. */
export const VOLUME = {
  metadata: { name: 'disk' },
  spec: { accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' }, hostPath: { path: '/var/lib/disk' } },
};

/** Like PostgreSQL, it stores its passwords at its first start. Without kube-proxy, it listens on the node. */
const DATABASE = `{{- if .Values.hasDatabase }}
apiVersion: v1
kind: Secret
metadata: {name: admin}
stringData: {ADMIN: {{ randAlphaNum 16 | quote }}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      hostNetwork: true
      terminationGracePeriodSeconds: 1
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      containers:
        - name: main
          image: ${BOX}
          envFrom: [{secretRef: {name: admin}}, {secretRef: {name: login}}]
          volumeMounts: [{name: data, mountPath: /data}]
          readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 3}
          command:
            - sh
            - -ec
            - |
              cd /data
              [ -f admin ] || { echo "$ADMIN" >admin; echo "$PASSWORD" >password; }
              [ "$ADMIN" = "$(cat admin)" ]
              exec httpd -f -p 5432
{{- end }}
`;

/** It serves once it has logged in to the database. */
const WEB = `apiVersion: v1
kind: Secret
metadata: {name: login}
stringData: {PASSWORD: {{ .Values.password | quote }}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {{ .Values.settings | toJson }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: {{ .Values.image }}
          env:
            - {name: GREETING, value: {{ .Values.greeting }}}
            - {name: DB_HOST, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
          envFrom: [{configMapRef: {name: settings}}, {secretRef: {name: login}}]
          readinessProbe: {tcpSocket: {port: 9898}, periodSeconds: 3}
          command:
            - sh
            - -euc
            - |
              address=http://$DB_HOST:$DB_PORT/password
              until [ "$(wget -qO- $address)" = "$PASSWORD" ]; do echo the login has failed; sleep 2; done
              exec /podinfo
`;

const MIGRATION = `apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {helm.sh/hook: pre-upgrade}}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, image: ${BOX}, command: [sh, -c, {{ .Values.migration | quote }}]}]
`;

export function shopWith(values: typeof VALUES): Record<string, string> {
  return {
    'deploy/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
    'deploy/values.yaml': JSON.stringify(values),
    'deploy/templates/database.yaml': DATABASE,
    'deploy/templates/web.yaml': WEB,
    'deploy/templates/migration.yaml': MIGRATION,
  };
}
