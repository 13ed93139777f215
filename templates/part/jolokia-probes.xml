<?xml version="1.0" encoding="utf-8"?>
<!-- Only what probes, start scripts, the Jobs of plans and `cpgen status` read. -->
<restrict>
  <http>
    <method>get</method>
  </http>
  <commands/>
  <allow>
    <mbean>
      <name>kafka.cluster:type=Partition,name=AtMinIsr,topic=*,partition=*</name>
      <attribute mode="read">Value</attribute>
    </mbean>
    <mbean>
      <name>kafka.cluster:type=Partition,name=Under*,topic=*,partition=*</name>
      <attribute mode="read">Value</attribute>
    </mbean>
    <mbean>
      <name>kafka.controller:type=KafkaController,name=*</name>
      <attribute mode="read">Value</attribute>
    </mbean>
    <mbean>
      <name>kafka.cpgen:type=Clients,*</name>
      <attribute mode="read">*</attribute>
    </mbean>
    <mbean>
      <name>kafka.log:type=Log,name=LogEndOffset,topic=__cluster_metadata,partition=0</name>
      <attribute mode="read">Value</attribute>
    </mbean>
    <mbean>
      <name>kafka.log:type=Log,name=Size,topic=*,partition=*</name>
      <attribute mode="read">Value</attribute>
    </mbean>
    <mbean>
      <name>kafka.log:type=LogCleaner,name=DeadThreadCount</name>
      <attribute mode="read">Value</attribute>
    </mbean>
    <mbean>
      <name>kafka.log:type=LogCleanerManager,name=uncleanable-partitions-count,*</name>
      <attribute mode="read">Value</attribute>
    </mbean>
    <mbean>
      <name>kafka.log:type=LogManager,name=OfflineLogDirectoryCount</name>
      <attribute mode="read">Value</attribute>
    </mbean>
    <mbean>
      <name>kafka.server:type=FetcherLagMetrics,name=ConsumerLag,*</name>
      <attribute mode="read">Value</attribute>
    </mbean>
    <mbean>
      <name>kafka.server:type=KafkaServer,name=BrokerState</name>
      <attribute mode="read">Value</attribute>
    </mbean>
    <mbean>
      <name>kafka.server:type=KafkaServer,name=ClusterId</name>
      <attribute mode="read">Value</attribute>
    </mbean>
    <mbean>
      <name>kafka.server:type=MetadataLoader,name=CurrentMetadataVersion</name>
      <attribute mode="read">Value</attribute>
    </mbean>
    <mbean>
      <name>kafka.server:type=ReplicaFetcherManager,name=*,clientId=Replica</name>
      <attribute mode="read">Value</attribute>
    </mbean>
    <mbean>
      <name>kafka.server:type=ReplicaManager,name=*</name>
      <attribute mode="read">Value</attribute>
    </mbean>
    <mbean>
      <name>kafka.server:type=app-info,id=*</name>
      <attribute mode="read">Version</attribute>
    </mbean>
    <mbean>
      <name>kafka.server:type=raft-metrics</name>
      <attribute mode="read">current-leader</attribute>
      <attribute mode="read">current-state</attribute>
    </mbean>
    <mbean>
      <name>kafka.server:type=replica-fetcher-metrics,*</name>
      <attribute mode="read">response-total</attribute>
    </mbean>
    <mbean>
      <name>kafka.server:type=socket-server-metrics,*</name>
      <attribute mode="read">*</attribute>
    </mbean>
  </allow>
</restrict>
