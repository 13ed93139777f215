cp-kafka: { brokers: 5, heapOptions: -Xmx2g, unknown: 1 }
