import sys

import kafka
from adapter import read, sent, serve
from kafka import KafkaAdminClient, KafkaConsumer, KafkaProducer, TopicPartition
from kafka.admin import ConfigResource, ConfigResourceType, NewPartitions, NewTopic

bootstrap = sys.argv[1].split(",")
# Version 2.0 names the fields of its responses differently, or returns plain tuples.
is_old = kafka.__version__.startswith("2.0")


class Session:
    def __init__(self):
        self.admin = KafkaAdminClient(bootstrap_servers=bootstrap)
        self.consumer = KafkaConsumer(bootstrap_servers=bootstrap, enable_auto_commit=False)

    def createTopic(self, topic, partitions, configs):
        self.admin.create_topics([NewTopic(topic, partitions, 3, topic_configs=configs)])

    def deleteTopic(self, topic):
        self.admin.delete_topics([topic])

    def addPartitions(self, topic, total):
        self.admin.create_partitions({topic: NewPartitions(total)})

    def alterConfig(self, topic, name, value):
        self.admin.alter_configs([ConfigResource(ConfigResourceType.TOPIC, topic, {name: value})])

    def describeConfig(self, topic, name):
        if is_old:
            resource = ConfigResource(ConfigResourceType.TOPIC, topic, {name: None})
            entries = self.admin.describe_configs([resource])[0].resources[0][4]
            return entries[0][1]
        resource = ConfigResource(ConfigResourceType.TOPIC, topic, [name])
        found = self.admin.describe_configs([resource], config_filter="all")
        return found["topic"][topic][name]["value"]

    def topics(self):
        return self.admin.list_topics()

    def leaders(self, topic):
        partitions = self.admin.describe_topics([topic])[0]["partitions"]
        number, leader = ("partition", "leader") if is_old else ("partition_index", "leader_id")
        return [one[leader] for one in sorted(partitions, key=lambda one: one[number])]

    def produce(self, topic, codec, records):
        compression = None if codec == "none" else codec
        producer = KafkaProducer(bootstrap_servers=bootstrap, compression_type=compression, acks="all")
        futures = []
        for record in records:
            key, value, headers, timestamp = sent(record)
            futures.append(producer.send(topic, value, key, headers, record["partition"], timestamp))
        offsets = [future.get(timeout=30).offset for future in futures]
        producer.close()
        return offsets

    def consume(self, topic, partition, count):
        topic_partition = TopicPartition(topic, partition)
        self.consumer.assign([topic_partition])
        self.consumer.seek_to_beginning(topic_partition)
        records = []
        while len(records) < count:
            for one in self.consumer.poll(timeout_ms=1000).get(topic_partition, []):
                records.append(read(partition, one.offset, one.timestamp, one.key, one.value, one.headers))
        return records

    def readInGroup(self, topic, group, count):
        member = KafkaConsumer(topic, group_id=group, bootstrap_servers=bootstrap, auto_offset_reset="earliest")
        positions = []
        for one in member:
            positions.append({"partition": one.partition, "offset": one.offset})
            if len(positions) == count:
                break
        member.close()
        return positions

    def offsetAt(self, topic, partition, timestamp):
        topic_partition = TopicPartition(topic, partition)
        found = self.consumer.offsets_for_times({topic_partition: timestamp})[topic_partition]
        return -1 if found is None else found.offset


serve(Session())
