# Three combined nodes with the names, user, folders and SASL settings of Bitnami's chart 32, in the image of the tests.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: mill-kafka-user-passwords
      namespace: shop
      labels: &release { app.kubernetes.io/instance: mill, app.kubernetes.io/name: kafka, helm.sh/chart: kafka-32.4.4 }
    # `wheat,rye`, `between` and `quorum`
    data: { client-passwords: d2hlYXQscnll, inter-broker-password: YmV0d2Vlbg==, controller-password: cXVvcnVt }
  - apiVersion: v1
    kind: Secret
    metadata: { name: mill-kafka-kraft, namespace: shop, labels: *release }
    # The chart draws 22 characters, which seldom are canonical base64.
    data: { cluster-id: SEpRUW1nNENxVEF5OFpYZHF6cGtMSA== }
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: mill-kafka-controller-configuration, namespace: shop, labels: *release }
    data:
      server.properties: |
        process.roles=controller,broker
        listeners=CLIENT://:9092,INTERNAL://:9094,CONTROLLER://:9093
        advertised.listeners=CLIENT://advertised-address-placeholder:9092,INTERNAL://advertised-address-placeholder:9094
        listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,CLIENT:SASL_PLAINTEXT,INTERNAL:SASL_PLAINTEXT
        controller.listener.names=CONTROLLER
        inter.broker.listener.name=INTERNAL
        controller.quorum.bootstrap.servers=mill-kafka-controller-0.mill-kafka-controller-headless.shop.svc.cluster.local:9093,mill-kafka-controller-1.mill-kafka-controller-headless.shop.svc.cluster.local:9093,mill-kafka-controller-2.mill-kafka-controller-headless.shop.svc.cluster.local:9093
        log.dir=/bitnami/kafka/data
        sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512
        sasl.mechanism.controller.protocol=PLAIN
        sasl.mechanism.inter.broker.protocol=PLAIN
        listener.name.client.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_miller="password-placeholder-0" user_baker="password-placeholder-1";
        listener.name.internal.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="inter_broker_user" password="interbroker-password-placeholder" user_inter_broker_user="interbroker-password-placeholder";
        listener.name.controller.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="controller_user" password="controller-password-placeholder" user_controller_user="controller-password-placeholder";
        listener.name.client.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
        listener.name.internal.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
        listener.name.controller.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
        offsets.topic.num.partitions=3
  - apiVersion: v1
    kind: Service
    metadata: { name: mill-kafka-controller-headless, namespace: shop, labels: *release }
    spec:
      clusterIP: None
      publishNotReadyAddresses: true
      ports:
        - { name: tcp-interbroker, port: 9094, targetPort: interbroker }
        - { name: tcp-client, port: 9092, targetPort: client }
        - { name: tcp-controller, port: 9093, targetPort: controller }
      selector: &nodes
        app.kubernetes.io/instance: mill
        app.kubernetes.io/name: kafka
        app.kubernetes.io/component: controller-eligible
        app.kubernetes.io/part-of: kafka
  - apiVersion: v1
    kind: Service
    metadata: { name: mill-kafka, namespace: shop, labels: *release }
    spec:
      ports: [{ name: tcp-client, port: 9092, targetPort: client }]
      selector: { app.kubernetes.io/instance: mill, app.kubernetes.io/name: kafka, app.kubernetes.io/part-of: kafka }
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: { name: mill-kafka-broker, namespace: shop, labels: *release }
    spec: { maxUnavailable: 1, selector: { matchLabels: { app.kubernetes.io/instance: mill, app.kubernetes.io/component: broker } } }
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: mill-kafka-controller, namespace: shop, labels: *release }
    spec:
      podSelector: { matchLabels: *nodes }
      ingress: [{ ports: [{ port: 9092 }, { port: 9093 }, { port: 9094 }] }]
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: mill-kafka-controller, namespace: shop, labels: *release }
    spec:
      replicas: 3
      podManagementPolicy: Parallel
      serviceName: mill-kafka-controller-headless
      selector: { matchLabels: *nodes }
      template:
        metadata: { labels: *nodes }
        spec:
          securityContext: { fsGroup: 1001, runAsUser: 1001, runAsGroup: 1001 }
          containers:
            - name: kafka
              image: confluentinc/cp-kafka:7.9.2
              command:
                - bash
                - -ec
                - |
                  domain=mill-kafka-controller-headless.shop.svc.cluster.local
                  IFS=, read -r first second </passwords/client-passwords || true
                  text=$(</configmaps/server.properties)
                  text=${text//advertised-address-placeholder/$HOSTNAME.$domain}
                  text=${text//interbroker-password-placeholder/$(</passwords/inter-broker-password)}
                  text=${text//controller-password-placeholder/$(</passwords/controller-password)}
                  text=${text//password-placeholder-0/$first}
                  printf '%s\nnode.id=%s\n' "${text//password-placeholder-1/$second}" "${HOSTNAME##*-}" >/tmp/server.properties
                  for id in 0 1 2; do voters+=,$id@mill-kafka-controller-$id.$domain:9093:AAAAAAAAAAAAAAAAAAA${id}AA; done
                  kafka-storage format --ignore-formatted --cluster-id "$KAFKA_KRAFT_CLUSTER_ID" --config /tmp/server.properties \
                    --initial-controllers "${voters#,}" --add-scram "SCRAM-SHA-512=[name=baker,password=$second]"
                  exec kafka-server-start /tmp/server.properties
              env:
                - { name: KAFKA_MIN_ID, value: "0" }
                - { name: KAFKA_HEAP_OPTS, value: -Xmx384m }
                - { name: LOG_DIR, value: /tmp }
                - { name: KAFKA_KRAFT_CLUSTER_ID, valueFrom: { secretKeyRef: { name: mill-kafka-kraft, key: cluster-id } } }
              ports:
                - { name: controller, containerPort: 9093 }
                - { name: client, containerPort: 9092 }
                - { name: interbroker, containerPort: 9094 }
              readinessProbe: { tcpSocket: { port: client }, periodSeconds: 5 }
              resources: { requests: { cpu: 20m }, limits: { memory: 768Mi } }
              volumeMounts:
                - { name: data, mountPath: /bitnami/kafka }
                - { name: configmaps, mountPath: /configmaps }
                - { name: passwords, mountPath: /passwords }
          volumes:
            - { name: configmaps, configMap: { name: mill-kafka-controller-configuration } }
            - { name: passwords, projected: { sources: [{ secret: { name: mill-kafka-user-passwords } }] } }
      volumeClaimTemplates:
        - metadata: { name: data }
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 8Gi } } }
