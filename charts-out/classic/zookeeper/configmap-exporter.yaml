# Source: cpgen/zookeeper/configmap-exporter.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: cp-zookeeper-exporter
  labels:
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/component: ensemble
    cpgen.dev/platform: cp
    app.kubernetes.io/part-of: confluent-platform
    app.kubernetes.io/version: "7.9.11"
    app.kubernetes.io/managed-by: cpgen
  annotations:
    cpgen.dev/reload: live
data:
  exporter.yaml: |
    # What Prometheus learns of a ZooKeeper server: its load, its latency, its tree, and its part in the ensemble. The
    # MBeans of single connections are left out.
    lowercaseOutputName: true
    lowercaseOutputLabelNames: true
    # Agents of 0.18 know the lists only by these names, later ones by these too.
    whitelistObjectNames:
      - org.apache.ZooKeeperService:*
    blacklistObjectNames:
      - org.apache.ZooKeeperService:name1=Connections,*
      - org.apache.ZooKeeperService:name3=Connections,*
    rules:
      # A server of an ensemble, as Leader, Follower or Observer, or one that stands alone.
      - pattern: '^org\.apache\.ZooKeeperService<name0=\w+(?:, name1=replica\.(\d+), name2=(\w+))?><>(OutstandingRequests|\w+RequestLatency|NumAliveConnections|MaxClientCnxnsPerHost|Packets\w+|FsyncThresholdExceedCount|AuthFailedCount|DataDirSize|LogDirSize|PendingRevalidationCount|ElectionTimeTaken):'
        name: zookeeper_$3
        labels: { server_id: $1, member_type: $2 }
      - pattern: '^org\.apache\.ZooKeeperService<name0=\w+(?:, name1=replica\.(\d+), name2=(\w+))?, name[13]=InMemoryDataTree><>(NodeCount|WatchCount):'
        name: zookeeper_inmemorydatatree_$3
        labels: { server_id: $1, member_type: $2 }
      - pattern: '^org\.apache\.ZooKeeperService<name0=ReplicatedServer_id(\d+)><>QuorumSize:'
        name: zookeeper_status_quorumsize
        labels: { server_id: $1 }
